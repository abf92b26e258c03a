/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/server_text.h"

#include <string.h>

bool
server_text_is_sqlstate(const char *text)
{
	bool has_digit = false;

	for (int i = 0; i < 5; i++) {
		bool is_digit = text[i] >= '0' && text[i] <= '9';

		if (!is_digit && (text[i] < 'A' || text[i] > 'Z'))
			return false;
		has_digit |= is_digit;
	}
	return has_digit;
}

/* Finds the SQLSTATE in "FATAL:  57P03: message". The server translates the
 * severity, but the blanks and the SQLSTATE are the same in every language. */
static const char *
find_sqlstate(const char *message, char ret_code[6])
{
	const char *p = message;

	ret_code[0] = '\0';
	while ((p = strstr(p, ":  ")) != NULL) {
		p += strlen(":  ");
		if (!server_text_is_sqlstate(p) || p[5] != ':')
			continue;
		memcpy(ret_code, p, 5);
		ret_code[5] = '\0';
		return p + 6;
	}
	return message;
}

static bool
contains(const char *text, const char *part)
{
	return strstr(text, part) != NULL;
}

/* Returns true if the server's messages are not in English. */
static bool
is_translated(const char *text)
{
	for (; *text != '\0' && *text != '\n'; text++)
		if ((unsigned char)*text >= 0x80)
			return true;
	return false;
}

/* Interprets the error 57P03, cannot_connect_now. The server sends it during
 * startup and shutdown, but also for permanent conditions such as
 * hot_standby=off. */
static enum session_failure
classify_cannot_connect(const char *body)
{
	if (contains(body, "shutting down"))
		return SESSION_STOPPING;
	if (contains(body, "starting up") || contains(body, "recovery") ||
	    contains(body, "not yet accepting") || is_translated(body))
		return SESSION_STARTING;
	return SESSION_DENIED;
}

enum session_failure
server_text_failure(const char *message)
{
	char code[6];
	const char *body = find_sqlstate(message, code);

	if (strcmp(code, "57P03") == 0)
		return classify_cannot_connect(body);
	if (strncmp(code, "57P0", 4) == 0) /* admin_shutdown, crash_shutdown */
		return SESSION_STOPPING;
	if (code[0] != '\0')
		return SESSION_DENIED;
	if (contains(message, "Connection refused") ||
	    contains(message, "No such file or directory"))
		return SESSION_REFUSED;
	/* The backlog is full: the server listens but accepts no
	 * connections. */
	if (contains(message, "Resource temporarily unavailable") ||
	    contains(message, "not connected") ||
	    contains(message, "timed out"))
		return SESSION_NO_ANSWER;
	/* The server closes connections without a message while it changes its
	 * role. */
	if (contains(message, "closed the connection") ||
	    contains(message, "Connection reset") ||
	    contains(message, "Broken pipe"))
		return SESSION_STOPPING;
	return SESSION_DENIED;
}

/*
 * SQLSTATE class 28 is a failed authorization; the server also sends 28000 to
 * an internal tool that connects from a host that is not admitted. Without a
 * SQLSTATE the error is libpq's own: libpq does not know openGauss's password
 * method, and mistakes it for another one.
 */
bool
server_text_want_password(const char *message)
{
	char code[6];

	(void)find_sqlstate(message, code);
	if (code[0] != '\0')
		return strncmp(code, "28", 2) == 0;
	return contains(message, "SASL") ||
	       contains(message, "authentication method") ||
	       contains(message, "no password supplied");
}

bool
server_text_is_damage(const char *message)
{
	char code[6];
	const char *body = find_sqlstate(message, code);

	return (strcmp(code, "XX001") == 0 || strcmp(code, "XX002") == 0) &&
	       strstr(body, "verification failed") != NULL;
}

bool
server_text_is_damaged_login(const char *message)
{
	static const char *const words[] = { "invalid page in block",
		"could not open file", "could not read block", "\" is missing",
		"is not a valid data directory" };

	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		if (strstr(message, words[i]) != NULL)
			return true;
	return false;
}

void
server_text_sentence(const char *message, char *ret_text, size_t size)
{
	char code[6];
	const char *body = find_sqlstate(message, code), *preface;
	size_t n;

	/* libpq's prefix: "connection to server on socket "..." failed: " */
	preface = strstr(body, " failed: ");
	if (code[0] == '\0' && preface != NULL)
		body = preface + strlen(" failed: ");
	body += strspn(body, " \t\r\n");
	n = strcspn(body, "\r\n");
	if (n > size - 1)
		n = size - 1;
	memcpy(ret_text, body, n);
	while (n > 0 && (ret_text[n - 1] == ' ' || ret_text[n - 1] == '.'))
		n--;
	ret_text[n] = '\0';
}

bool
server_text_standby(const char *application_name, char ret_name[64])
{
	static const char sender[] = "WalSender to ";
	static const char standby[] = "WalSender to Standby[";
	const char *name = application_name;
	size_t n = strlen(name);

	if (strncmp(name, standby, sizeof(standby) - 1) == 0) {
		name += sizeof(standby) - 1;
		n = strlen(name);
		/* The server truncates long names, so the bracket may be
		 * missing. */
		if (n > 0 && name[n - 1] == ']')
			n--;
	} else if (strncmp(name, sender, sizeof(sender) - 1) == 0) {
		return false;
	}
	if (n == 0 || n >= 64)
		return false;
	memcpy(ret_name, name, n);
	ret_name[n] = '\0';
	return true;
}

void
server_text_upstream(const char *channel, char ret_address[64])
{
	const char *address = strstr(channel, "<--"), *port;
	size_t n;

	ret_address[0] = '\0';
	if (address == NULL)
		return;
	address += strlen("<--");
	/* Search for the last colon, because an IPv6 address has colons too. */
	port = strrchr(address, ':');
	n = port == NULL ? strlen(address) : (size_t)(port - address);
	if (n >= 64)
		return;
	memcpy(ret_address, address, n);
	ret_address[n] = '\0';
}
