# SPDX-License-Identifier: GPL-2.0-or-later
# Adapts the links of the installed pages.  For sed -E.

# The developers' pages are not installed: replace a link by the page's path in
# the sources.
s,\[([^]]+)\]\((\.\./|doc/)*(developers/[^)#]*)[^)]*\),\1 (doc/\3),g
s,\[([^]]+)\]\((\.\./)*((packaging|tests)/[^)#]*)[^)]*\),\1 (\3),g

# The pages of doc/zh/ are installed one folder higher, beside the English ones.
s,\]\(doc/zh/,](,g
s,\]\(\.\./([^)]*\.(svg|json|yml))\),](\1),g

# The README is installed beside the pages of doc/.
s,\]\(doc/,](,g
s,\]\(\.\./((\.\./)?README),](\1,g
