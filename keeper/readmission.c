/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/readmission.h"

#include <string.h>

#include "cpg/link/left_out.h"
#include "gauss/files/small_file.h"
#include "keeper/databases.h"
#include "keeper/record/store.h"
#include "lib/log.h"
#include "lib/why.h"

static bool
remove_record(const char *directory, const char *database)
{
	char name[STORE_NAME_MAX];
	int error;

	store_record_file(database, name);
	error = small_file_remove(directory, name);
	if (error != 0)
		log_error("%s/%s cannot be removed: %s", directory, name,
		    strerror(-error));
	else
		log_warning("%s: the cluster went on without this node, so the "
			    "record here is void",
		    database);
	return error == 0;
}

/* Deletes the mark that this node was left out only after all records, so that
 * a failed removal is repeated. */
bool
readmission_forget(const char *directory)
{
	char names[DATABASES_MAX][WIRE_NAME_MAX];
	unsigned n = store_list(directory, names, DATABASES_MAX);
	bool done = true;
	struct why why;

	for (unsigned i = 0; i < n; i++)
		done &= remove_record(directory, names[i]);
	if (done && !left_out_save(directory, 0, 0, &why))
		log_error("%s", why.text);
	return n > 0;
}
