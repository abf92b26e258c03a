/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The libpq functions in use, without the prefix PQ. Included several times,
 * with different definitions of CALL. */
CALL(clear);
CALL(conndefaults);
CALL(connectionNeedsPassword);
CALL(connectPoll);
CALL(connectStartParams);
CALL(conninfoFree);
CALL(conninfoParse);
CALL(consumeInput);
CALL(errorMessage);
CALL(escapeLiteral);
CALL(finish);
CALL(flush);
CALL(freemem);
CALL(getisnull);
CALL(getResult);
CALL(getvalue);
CALL(isBusy);
CALL(libVersion);
CALL(nfields);
CALL(ntuples);
CALL(resultErrorField);
CALL(resultErrorMessage);
CALL(resultStatus);
CALL(sendQuery);
CALL(setErrorVerbosity);
CALL(setnonblocking);
CALL(setNoticeProcessor);
CALL(socket);
CALL(status);
CALL(transactionStatus);
