# SPDX-License-Identifier: GPL-2.0-or-later
# Required: gaussha_file, the template of the file for gaussha apply, and
# gaussha_password, the password of hacluster.

# The archive of openGauss on each host, and its checksum; "" if it is installed.
gaussha_archive: ""
gaussha_sha256: ""
# The host on which gaussha apply runs.  It must be a node if the cluster exists.
gaussha_host: "{{ ansible_play_hosts_all[0] }}"
