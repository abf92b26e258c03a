#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks the rules of the tree that doc/developers/architecture.md states.
usage: structure.py includes | libraries | forks | starts | state | core | budgets
                    | words | types | units | queries | layers | purity | boundary | names
Run it in the checkout.  The last four read the objects in build/."""
import collections
import pathlib
import re
import subprocess
import sys

# A file may include from its own row's folder and from those on its right.
BASE = "lib/ ocf/ gauss/ fencing/"
MAY_INCLUDE = {
    "lib/": "",
    "ocf/": "lib/",
    "gauss/": "lib/ ocf/",
    "fencing/": "lib/",
    "cpg/": BASE,
    "links/": f"{BASE} cpg/",
    "protocol/": f"{BASE} cpg/",
    "quorumd/": f"{BASE} cpg/ links/ protocol/",
    "keeper/core/": f"{BASE} cpg/ links/ protocol/ keeper/services/ keeper/keeper.h keeper/database.h",
    "keeper/": f"{BASE} cpg/ links/ protocol/",
    "agents/opengauss/": f"{BASE} protocol/",
    "agents/vip/": f"{BASE} protocol/",
    "agents/fence_gaussha/": f"{BASE} protocol/",
    "cli/": f"{BASE} cpg/ links/ protocol/ quorumd/ backup/",
    "backup/": f"{BASE} cpg/ protocol/ cli/",
}

# The most lines of C that each folder may have.  Make room for new code by removing a mechanism.
BUDGETS = {
    "lib": 8550, "ocf": 2600, "gauss": 26800, "fencing": 3250, "cpg": 2900, "links": 4850, "protocol": 7100,
    "quorumd": 5700, "keeper": 52700, "agents": 14200, "cli": 54500, "backup": 18250,
}

# The catalogs of protocol/.  Every folder may include their headers, which need only lib/.
# Their tables include the structures that they describe, and use only pure functions.
CATALOGS = ("protocol/messages.h", "protocol/files.h", "protocol/properties.h")
TABLES = ("protocol/messages.c", "protocol/files.c", "protocol/report_code.c")

# The only files or folders that may include a foreign header.
LIBRARY_USERS = {
    "libpq-fe.h": "gauss/sessions/libpq.h",
    "libxml/": "ocf/metadata.c ocf/xpath.c ",
    "json-c/": "cli/cluster/json_table.c cli/setup/pcsd.c",
    "yaml.h": "cli/config/config_parse.c",
    "qb/qblog.h": "lib/log.c",
    "corosync/cpg.h": "cpg/group.c",
    "corosync/votequorum.h": "cpg/votes.c quorumd/device_worker.c",
    "corosync/cmap.h": "cpg/corosync_map.h",
    "corosync/cfg.h": "links/cmap_config.c",
    "corosync/quorum.h": "cpg/votes.c",
    "linux/rtnetlink.h": "agents/vip/netlink.c",
    "linux/inet_diag.h": "lib/sock_diag.c",
    "linux/if_packet.h": "lib/packet.c",
    "linux/filter.h": "lib/packet.c",
    "linux/watchdog.h": "fencing/watchdog.c",
    "glib": "cli/ backup/",
    "gio/": "cli/ backup/",
    "openssl/": "lib/sha256.c lib/certificate.c cli/tls/authority.c",
}

# The only files that may call fork() or posix_spawnp(), each with its reason.
FORKERS = {
    "lib/run.c": "runs programs",
    "lib/child.c": "calls a function with a deadline, or detached",
    "lib/worker.c": "starts a child that serves requests",
    "lib/background_task.c": "starts a child whose end the event loop reports",
    "cli/admin/command_run.c": "runs the user's own command, in the user's environment and without a deadline",
}

# A command line that can start a server: as an array or as a text.
STARTS_SERVER = re.compile(r'''"gs_ctl",\s*"(?:start|restart|build)"
    | argv\[\w*\]\ =\ {\s*"(?:gaussdb|mogdb)",
    | (?:"|bin/|[;&|]\ )(?:gs_ctl(?:\\")?\ (?:start|restart|build)|gaussdb(?:\\")?)\ -[A-Za-z]''', re.VERBOSE)
# The only functions that may have one, each with the code that keeps the ports closed.
STARTERS = {
    "server_start_alone": "server_start_closed(&ports",
    "gs_ctl_begin_start": "argv, ports, ",
    "plan_start": "starts_server = true",
    "gs_ctl_begin_build": '"-q"',                   # omits the start
    "conf_trial_run_file": "CONF_TRIAL_NOWHERE",    # the program ends before it listens
}

# The files whose statements do not run as the database's superuser.
ORDINARY_SESSIONS = ("keeper/features/history/main.c",)
# This statement reads a file, into a new table that has no expression yet.
LOAD_FROM_FILE = "backup/restore/decide_tables.c", '"copy %s from %L encoding \'%s\'"'

# Synonyms of the terms that architecture.md defines.
RETIRED_WORD = re.compile(r"(?<![a-z])(?:flaw|ailment|hazard|holdup|objection)", re.IGNORECASE)
# The command's member for this released JSON key must have the key's name.
RELEASED_KEY = "objection"
C_TEXTS = re.compile(r"""/\*.*?\*/|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])'""", re.DOTALL)
PYTHON_TEXTS = re.compile(r"""#[^\n]*|("{3}|'{3}|"|')(?:\\.|[^\\])*?\1""", re.DOTALL)

# What a decision may use of the C library, GLib and the compiler.  abort() changes no result.
PURE = re.compile(r"(__|__isoc\d+_)?(mem[a-z]+|st[rp](?!ftime|n?dup|tok$)[a-z_]+|v?snprintf|sscanf|qsort"
                  r"|atoi|fnmatch|popcount[sd]i2"
                  r"|inet_(aton|pton|ntop)|[hn]to[hn][ls]|to(lower|upper)|ctype_\w+|errno_location"
                  r"|g_(string|hash_table|ptr_array|array|ascii|utf8|unichar)_\w+|g_str\w+|g_(malloc0?(_n)?|free)"
                  r"|abort|stack_chk_\w+)(_chk)?|_GLOBAL_OFFSET_TABLE_")
# The language is chosen once, at the start, and the daemons choose none.
TRANSLATES = "translate"

# The keeper's layers from the bottom.  The page has the order of their folders.
LAYERS = ("services", "core", "features", "dispatch")
ARCHITECTURE = pathlib.Path("doc/developers/architecture.md")
SAFETY = pathlib.Path("doc/developers/safety.md")
# By this share the core's size may differ from what that page states.
SIZE_TOLERANCE = 0.05

KEEPER_ENTRIES = ("daemon_start", "daemon_stop", "request_handler_answer")
# Finds the name of a function that the keeper runs in a child process.
STARTS_CHILD = r"(?:background_task_begin|>worker_start|worker_exec_start|run_child)\(\s*(?:keeper,)?[^,;]*,\s*(\w+),"
# Beside pure functions: the log, computations of libraries, the argument of the
# next child, the one of peers_names(), and tables that are filled before main().
KEEPER_MAY_USE = re.compile(r"log_(error|warning|info|debug)|corosync_log_bad_packet"
                            r"|HMAC|EVP_sha256|CRYPTO_memcmp|(__)?explicit_bzero(_chk)?"
                            r"|(\.bss\.)?(next_call|part_order|part_node|named|crc_tables)")


def sources(pattern):
    return sorted({str(path) for folder in MAY_INCLUDE for path in pathlib.Path(folder).rglob(pattern)})


def included(opening):
    """Yields (source, header) for each include that begins with " or with <."""
    for source in sources("*.[ch]"):
        text = pathlib.Path(source).read_text(encoding="utf-8")
        for header in re.findall(rf'^#include {opening}([^">]*)', text, re.MULTILINE):
            yield source, header


def read_objects(option, only=None):
    """Yields (source, objdump's output for its object)."""
    for source in only or sources("*.c"):
        yield source, subprocess.check_output(["objdump", option, f"build/{source[:-1]}o"], text=True)


def check_includes():
    for source, header in included('"'):
        folder = next(folder for folder in MAY_INCLUDE if source.startswith(folder))
        if source in CATALOGS:
            folder = "lib/"
        if source not in TABLES and not header.startswith((folder, *CATALOGS, *MAY_INCLUDE[folder].split())):
            yield f"{source}: {folder} may not include {header}"


def check_budgets():
    lines = collections.Counter()
    for source in sources("*.[ch]"):
        lines[source.partition("/")[0]] += pathlib.Path(source).read_bytes().count(b"\n")
    for folder, count in sorted(lines.items()):
        if count > BUDGETS.get(folder, 0):
            yield f"{folder}/ has {count:,} lines, and a budget of {BUDGETS.get(folder, 0):,}"


def check_libraries():
    for source, header in included("<"):
        for library, users in LIBRARY_USERS.items():
            if header.startswith(library) and not source.startswith(tuple(users.split())):
                yield f"{source}: only {users} may include <{header}>"


def check_forks():
    for source in sources("*.[ch]"):
        text = pathlib.Path(source).read_text(encoding="utf-8")
        code = re.sub(r'/\*.*?\*/|"(?:\\.|[^"\\\n])*"', "", text, flags=re.DOTALL)
        for call in re.findall(r"\b(v?fork|daemon|popen|system|posix_spawnp?)\(", code):
            if call not in ("fork", "posix_spawnp") or source not in FORKERS:
                yield f"{source}: calls {call}(); use lib/child.h or lib/run.h"


def check_starts():
    """Every server is started by server_start_closed(), which closes its ports first."""
    unseen = set(STARTERS)
    for source in sources("*.[ch]"):
        code = re.sub(r"(?<!\S)/\*.*?\*/", "", pathlib.Path(source).read_text(encoding="utf-8"), flags=re.DOTALL)
        for part in code.split("\n}\n"):
            function = "".join(re.findall(r"^(\w+)\(", part, re.MULTILINE)[-1:])
            for command in STARTS_SERVER.findall(part):
                if function not in unseen or STARTERS[function] not in part:
                    yield f"{source}: {command} starts a server; use gauss/programs/server_start.h"
                unseen.discard(function)
    for function in sorted(unseen):
        yield f"{function}() starts no server any more: update STARTERS"


def check_units():
    """By default systemd stops a whole unit if the kernel kills one of its processes."""
    for unit in sorted(pathlib.Path("packaging/systemd").glob("*.service")):
        if "\nOOMPolicy=continue\n" not in unit.read_text(encoding="utf-8"):
            yield f"{unit}: lacks OOMPolicy=continue"


def check_queries():
    """The planner runs the functions in a table's indexes with the session's rights, so the
    superuser's statements read only catalogs and functions."""
    for source in sources("*.[ch]"):
        code = re.sub(r'"[\s\\]*(?:[A-Z_]+[\s\\]*)?"', "", pathlib.Path(source).read_text(encoding="utf-8"))
        for text in C_TEXTS.findall(code):
            if source in ORDINARY_SESSIONS or (source, text) == LOAD_FROM_FILE:
                continue
            if not re.match(r'"\(?(select|with|copy) ', text):
                continue
            for name in re.findall(r'(?<!epoch )(?<!distinct )\b(?:from|join)(?: (?![(])|(?="))([\w.%]*\(?)', text):
                if not re.match(r"(pg|gs)_|.*\($", name):
                    yield f"{source}: a statement reads {name or 'a relation'}, which is no catalog"


def without_texts(source):
    """Returns the code without its comments and strings."""
    texts = PYTHON_TEXTS if source.endswith(".py") else C_TEXTS
    return texts.sub(" ", pathlib.Path(source).read_text(encoding="utf-8"))


def check_words():
    """No identifier or source's name has a retired word, in the tests either."""
    tests = [str(path) for pattern in ("*.[ch]", "*.py") for path in pathlib.Path("tests").rglob(pattern)]
    for source in sources("*.[ch]") + sorted(tests):
        names = set(re.findall(r"\w+", f"{source} {without_texts(source)}"))
        if source.startswith(("cli/", "backup/", "tests/unit/cli/", "tests/unit/backup/")):
            names.discard(RELEASED_KEY)
        for name in sorted(filter(RETIRED_WORD.search, names)):
            yield f"{source}: {name} has a retired word; use a term of {ARCHITECTURE}"


def check_types():
    """The name of a struct, union or enum leads to one definition in the product."""
    homes = {}
    for source in sources("*.[ch]"):
        for name in re.findall(r"\b(?:struct|union|enum) (\w+) {", without_texts(source)):
            if homes.setdefault(name, source) != source:
                yield f"{source}: {homes[name]} defines a type {name} too"


def read_references():
    """Each function and variable has a section of its own.  Returns the section
    of each (source, symbol), with None for the source of an exported symbol, and
    the symbols to which each section refers."""
    sections, references = {}, collections.defaultdict(set)
    for source, dump in read_objects("-tr"):
        for scope, section, symbol in re.findall(r"^\w+ ([lg]).{6} (\.\S+)\t.* (\S+)$", dump, re.MULTILINE):
            sections[source, symbol] = source, section
            if scope == "g":
                sections[None, symbol] = source, section
        for section, rows in re.findall(r"RECORDS FOR \[(\S+)\]:\n.*\n((?:.+\n)*)", dump):
            references[source, section].update(re.findall(r" R_\w+ +([\w.]+)", rows))
    return sections, references


def find_impurities(is_entry, is_exempt=lambda symbol, section: False):
    """Follows all references from the exported functions that is_entry() selects.
    Yields each system call and variable that it reaches, with the way to it."""
    sections, references = read_references()
    paths = {section: symbol for (source, symbol), section in sections.items()
             if source is None and is_entry(symbol, section[0])}
    if not paths:
        yield "no function to begin with was found"
    queue = list(paths)
    for section in queue:
        for symbol in sorted(references[section]):
            target = sections.get((section[0], symbol)) or sections.get((None, symbol))
            path = f"{paths[section]} > {symbol.removeprefix('.text.')}"
            if symbol == TRANSLATES or is_exempt(symbol, target):
                continue
            if target is None:
                if not PURE.fullmatch(symbol):
                    yield f"{section[0]}: an impure call: {path}"
            elif not target[1].startswith((".text", ".rodata", ".data.rel.ro")):
                yield f"{section[0]}: a variable: {path}"
            elif target not in paths:
                paths[target] = path
                queue.append(target)


def check_purity():
    """A decision reaches no system call, clock, log or variable, by whatever calls.
    Nor does a codec, apart from computing signatures and checksums."""
    yield from find_impurities(lambda symbol, source: symbol.startswith("decide_") or "/decide_" in source)
    yield from find_impurities(lambda symbol, source: source in TABLES, lambda symbol, section: re.fullmatch(
        r"HMAC|EVP_sha256|CRYPTO_memcmp|(\.bss\.)?crc_tables", symbol))


def check_boundary():
    """The keeper reaches the outside only through keeper->io, and has no state
    outside of struct keeper.  A static variable of a function counts as a buffer."""
    started = {(source, name) for source in sources("*.c") for name in re.findall(
        STARTS_CHILD, pathlib.Path(source).read_text(encoding="utf-8"))}
    in_children = {(source, f".text.{name}") for source, name in started}
    exported = {name for _, name in started}    # from another file than the caller's

    def is_exempt(symbol, section):
        return (KEEPER_MAY_USE.fullmatch(symbol) or section in in_children or symbol in exported
                or section is not None and re.fullmatch(r"\.(bss|data)\..*\.\d+", section[1]))

    return find_impurities(lambda symbol, source: symbol in KEEPER_ENTRIES, is_exempt)


def keeper_folders():
    """The folders of architecture.md's table, each of which may call only earlier ones."""
    table = ARCHITECTURE.read_text(encoding="utf-8").partition("| `keeper/dispatch/` |")[2]
    return re.findall(r"^\| `(keeper/\S+)/` \|", table, re.MULTILINE)


def check_layers():
    """Calls lead only downwards, so the core calls nothing above it and no cycle spans two
    folders.  Taking the address of a function counts as a call."""
    folders = keeper_folders()
    layers = [LAYERS.index(folder.split("/")[1]) for folder in folders]
    if layers != sorted(layers):
        yield f"{ARCHITECTURE}: the keeper's folders are not in the order {', '.join(LAYERS)}"
    ranks = {}
    for source in sources("*.c"):
        folder = str(pathlib.Path(source).parent)
        if folder in folders:
            ranks[source] = folders.index(folder)
        elif source.startswith("keeper/"):
            yield f"{source}: {ARCHITECTURE} does not list {folder}/ in a layer"
    dumps = dict(read_objects("-t", ranks))
    homes = {symbol: source for source, dump in dumps.items()
             for symbol in re.findall(r"^\w+ g.* (\w+)$", dump, re.MULTILINE)}
    for source, dump in dumps.items():
        for symbol in re.findall(r"\*UND\*.* (\w+)$", dump, re.MULTILINE):
            if ranks[homes.get(symbol, source)] > ranks[source]:
                yield f"{source}: calls {symbol}() of {homes[symbol]}, which is above it"


def find_unmarked_state():
    """Yields the members of the keeper's state that have a type of the core, but no mark."""
    types = {name for header in pathlib.Path("keeper/core").rglob("*.h") for name in re.findall(
        r"^struct (\w+) {", header.read_text(encoding="utf-8"), re.MULTILINE)}
    for header in "keeper/keeper.h", "keeper/database.h":
        text = pathlib.Path(header).read_text(encoding="utf-8")
        for name, member in re.findall(r"^\tstruct (\w+) (\w+)", text, re.MULTILINE):
            if name in types:
                yield f"{header}: {member} has a type of the core, and lacks CORE_STATE"


def check_state():
    """Only the core writes its state: all other files compile if that is constant."""
    yield from find_unmarked_state()
    makefile = pathlib.Path("Makefile").read_text(encoding="utf-8")
    flags = [f'-D{name}=""' for name in re.findall(r"-D(\w+)='", makefile)]
    flags += subprocess.check_output(["pkg-config", "--cflags", "libqb", "libpq"], text=True).split()
    outside = [source for source in sources("*.c") if source.startswith("keeper/")
               and not source.startswith("keeper/core/")]
    compiled = subprocess.run(["cc", "-std=gnu11", "-fsyntax-only", "-Werror", "-I.", "-D_GNU_SOURCE",
                               "-DCORE_STATE=const", *flags, *outside],
                              capture_output=True, text=True, check=False)
    if compiled.returncode != 0:
        yield f"{compiled.stderr}only keeper/core/ may write a member that is marked CORE_STATE"


def check_core():
    """safety.md lists every module of the core once, and states the true sizes."""
    lines = collections.Counter()
    for path in pathlib.Path("keeper/core").rglob("*.[ch]"):
        lines[str(path.relative_to("keeper/core").with_suffix(""))] += path.read_bytes().count(b"\n")
    section = SAFETY.read_text(encoding="utf-8").partition("## The core\n")[2].partition("\n## ")[0]
    rows = [(re.findall(r"`([\w/]+)`", modules), stated) for modules, stated in re.findall(
        r"^\| .* \| (`.*`) \| ([\d,]+) \|$", section, re.MULTILINE)]
    listed = [module for modules, _ in rows for module in modules]
    for module in sorted({*lines, *listed}):
        if module not in lines or listed.count(module) != 1:
            yield f"{SAFETY}: its table of the core must list each module once, and no others: {module}"
    total = "".join(re.findall(r"about ([\d,]+) lines", section)[:1]) or "0"
    for modules, stated in [*rows, (list(lines), total)]:
        real = sum(lines[module] for module in modules)
        if abs(int(stated.replace(",", "")) - real) > SIZE_TOLERANCE * real:
            yield f"{SAFETY}: states {stated} lines of the core where there are {real:,}"


def check_names():
    """An exported function begins with decide_, or with a word of its file's or folder's name."""
    for source, symbols in read_objects("-t"):
        path = pathlib.Path(source)
        subjects = {word.rstrip("s") for word in f"decide_{path.parent.name}_{path.stem}".split("_")}
        for name in re.findall(r"^\w+ g.{5}F .* (\w+)$", symbols, re.MULTILINE):
            if name.partition("_")[0].rstrip("s") not in subjects:
                yield f"{source}: {name}() is not named after its subject"


CHECKS = {"includes": check_includes, "libraries": check_libraries, "forks": check_forks,
          "purity": check_purity, "boundary": check_boundary,
          "names": check_names, "starts": check_starts, "layers": check_layers,
          "state": check_state, "core": check_core, "words": check_words, "types": check_types,
          "units": check_units, "queries": check_queries, "budgets": check_budgets}

if __name__ == "__main__":
    if len(sys.argv) != 2 or sys.argv[1] not in CHECKS:
        sys.exit(__doc__)
    sys.exit("\n".join(CHECKS[sys.argv[1]]()) or 0)
