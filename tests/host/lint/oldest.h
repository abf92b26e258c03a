/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * oldest.h - what the headers of the oldest systems lack: libqb 1.0 and libpq
 * 10 and json-c 0.13 of RHEL 8, corosync 3.1.0.  oldest.sh puts it before each
 * source.
 */
#include <corosync/cfg.h>
#include <corosync/cmap.h>
#include <corosync/cpg.h>
#include <corosync/quorum.h>
#include <corosync/votequorum.h>
#include <json-c/json.h>
#include <libpq-fe.h>
#include <qb/qbdefs.h>
#include <qb/qbipcc.h>
#include <qb/qbipcs.h>
#include <qb/qblog.h>
#include <qb/qbloop.h>

#undef QB_FEATURE_LOG_HIRES_TIMESTAMPS
#pragma GCC poison QB_LOG_ABSOLUTE_MAX_LEN QB_LOG_CONF_ELLIPSIS
#pragma GCC poison QB_LOG_CONF_MAX_LINE_LEN QB_LOG_CONF_USE_JOURNAL
#pragma GCC poison qb_ipcc_auth_get qb_ipcc_connect_async
#pragma GCC poison qb_ipcc_connect_continue qb_log2 qb_logt2
#pragma GCC poison qb_log_callsite_get2 qb_log_file_reopen
#pragma GCC poison qb_log_from_external_source_va2
#pragma GCC poison qb_loop_timer_expire_time_remaining

#pragma GCC poison corosync_cfg_node_status_get corosync_cfg_node_status_v1
#pragma GCC poison corosync_cfg_trackstart corosync_cfg_trackstop

#undef JSON_TOKENER_ALLOW_TRAILING_CHARS
#undef JSON_TOKENER_VALIDATE_UTF8
#pragma GCC poison json_tokener_get_parse_end json_object_from_fd_ex
#pragma GCC poison json_object_get_uint64 json_object_new_uint64
#pragma GCC poison json_object_set_uint64 json_object_new_null
#pragma GCC poison json_object_new_array_ext json_object_array_shrink
#pragma GCC poison json_object_array_insert_idx json_patch_apply

#pragma GCC poison PQresultMemorySize PQhostaddr PQsetSSLKeyPassHook_OpenSSL
#pragma GCC poison PQpipelineStatus PQenterPipelineMode PQexitPipelineMode
#pragma GCC poison PQpipelineSync PQsendFlushRequest PQsetTraceFlags
#pragma GCC poison PQchangePassword PQclosePrepared PQclosePortal
#pragma GCC poison PQsendClosePrepared PQsendClosePortal PQsocketPoll
#pragma GCC poison PQcancelCreate PQcancelStart PQcancelPoll PQcancelBlocking
#pragma GCC poison PQsendPipelineSync PQsetChunkedRowsMode PQgetCurrentTimeUSec
