/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/log/log_excerpt.h"

#include <stdlib.h>
#include <string.h>

#include "gauss/monitor_note.h"
#include "gauss/sessions/lost_files.h"
#include "protocol/files.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct monitor_note note;

	(void)FILES_GET(data, size, NULL, STORED_NOTE, &note);
	if (strnlen(note.obstacle, sizeof(note.obstacle)) ==
	    sizeof(note.obstacle))
		abort();
	for (enum log_subject subject = LOG_SUBJECT_STREAM;
	     subject <= LOG_SUBJECT_COPY; subject++) {
		char *text = strndup((const char *)data, size);
		char *prefix = strndup(text, strcspn(text, "\n") % 64);
		const char *message = log_excerpt_select(text,
		    size % 2 ? prefix : "%m %u %d %h %p %S ", subject, 60);
		struct relation_file file;
		char line[LOG_EXCERPT_MAX];

		log_excerpt_mask(
		    message != NULL ? message : text, line, sizeof(line));
		if (strpbrk(line, "\n\r\t\033") != NULL)
			abort();
		if (lost_files_parse(text, &file) &&
		    (file.name[0] == '/' || strstr(file.name, "..") != NULL))
			abort();
		free(prefix);
		free(text);
	}
	return 0;
}
