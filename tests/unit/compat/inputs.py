# SPDX-License-Identifier: GPL-2.0-or-later
"""The files that people write and GaussHA reads, and the ways in which they are saved."""
import re

PAIR = """\
# 主备配置
[config]
db_port=26000
db_user=omm
db_datadir=/mogdb/data/db1
lite_mode=True
primary_down_handle_method=restart
restart_strategy=5/2
double_primary_timeout=20
uce_error_detection=False

[meta]
ha_name=sales
host=10.0.0.9
port=5432
db=meta
user=mogha
password=Secret@123

[host1]
ip=10.0.0.1
heartbeat_ips=10.1.0.1,10.2.0.1

[host2]
ip=10.0.0.2
heartbeat_ips=10.1.0.2,10.2.0.2

[zone1]
vip=10.0.0.100
hosts=host1,host2
ping_list=10.0.0.254,10.0.0.253
"""

ZONES = """\
[config]
db_datadir=/data/db
[host1]
ip=fd00::1
[host2]
ip=fd00::2
[host3]
ip=fd00::3
[host4]
ip=fd00::4
[zone1]
vip=fd00::100/64
hosts=host1,host2
ping_list=fd00::fe
[zone2]
vip=fd00::200/64
hosts=host3,host4
cascades=host4
ping_list=fd00::fd
"""

COROSYNC = """\
# 集群配置
totem {
    version: 2
    cluster_name: sales
    token: 1000
}

nodelist {
    node {
        ring0_addr: 10.0.0.1
        name: left
        nodeid: 1
    }
    node {
        ring0_addr: 10.0.0.2
        name: right
        nodeid: 2
    }
}

quorum {
    provider: corosync_votequorum
    two_node: 1
}
"""

POSTGRESQL = """\
# 数据库配置
port = 5432
listen_addresses = 'localhost,10.0.0.1'
synchronous_standby_names = 'ANY 1 (dn_2,dn_3)'
#most_available_sync = on
most_available_sync = off
log_directory = '/var/log/omm''s #1'
replconninfo1 = 'localhost=10.0.0.1 localport=15401 remotehost=10.0.0.2 remoteport=15401'
port = 15400
"""

HBA = """\
# 访问控制
local all all trust
host all omm 10.0.0.1/32 trust
#host all omm 10.0.0.3/32 trust
host all app,omm 10.0.0.2 255.255.255.255 trust
host all "omm" 10.0.1.0/24 trust
host all all fd00::/64 trust
host all all 0.0.0.0/0 sha256
host all omm 10.0.2.7/32 trust
"""

# The kinds of read.c: a file, and what it means.
FILES = {
    "postgresql.conf": (POSTGRESQL, "port=15400 listen_addresses=localhost,10.0.0.1 "
                        "synchronous_standby_names=ANY 1 (dn_2,dn_3) most_available_sync=off "
                        "log_directory=/var/log/omm's #1 10.0.0.1:15401-10.0.0.2:15401"),
    "valid/postgresql.conf": (POSTGRESQL, "valid"),
    "recovery.conf": ("recovery_target_time = '2026-12-25 18:30:00'\n# 恢复\n"
                      "restore_command = 'cp /archive/%f %p'\n",
                      "recovery_target_time=2026-12-25 18:30:00"),
    "pg_hba.conf": (HBA, "10.0.0.1 10.0.0.2 10.0.1.7 fd00::2"),
    "valid/pg_hba.conf": (HBA, "valid"),
    "corosync.conf": (COROSYNC, "sales 1000 right 10.0.0.2 1, 2 nodes, "
                      "sales 1000 right 10.0.0.2 10.0.0.254"),
    "sbd": ("SBD_WATCHDOG_TIMEOUT=15\n# 看门狗\n#SBD_WATCHDOG_TIMEOUT=5\nSBD_PACEMAKER=yes\n", "15"),
    "envfile": ("export GAUSSHOME=/opt/og\n# 环境变量\nLOGS=$HOME/log\nexport GAUSSLOG=${LOGS}/omm\n"
                "export PGHOST=/opt/tmp\n", "/opt/og /home/omm/log/omm /opt/tmp"),
    "limits.conf": ("omm soft nofile 640000\n# 资源限制\n* - nofile 1024\n"
                    "@dbgrp hard nofile 1000000\nomm soft nproc 60000\n", "640000 1000000 60000"),
    "logind.conf": ("[Login]\n# 登录\n#RemoveIPC=yes\nRemoveIPC=no\n", "keeps"),
    "crontab": ("*/1 * * * * /opt/og/bin/om_monitor -L /var/log/om\n# 定时任务\n", "starts"),
    "password": ("Secret @1,密码\n", "<Secret @1,密码>"),
    "profile": ("export LD_LIBRARY_PATH=$GPHOME/lib:$LD_LIBRARY_PATH\n# 环境变量\n", "libraries"),
    "fstab": ("/dev/sdb1 /no\\040such\\040disk xfs defaults 0 0\n# 数据盘\n", "/no such disk"),
}


def lines(pattern, replacement):
    """Changes every line that is no comment."""
    return lambda text: "".join(
        line if line.startswith("#") else re.sub(pattern, replacement, line[:-1], count=1) + "\n"
        for line in text.splitlines(True))


def replace(old, new):
    return lambda text: text.replace(old, new)


KEY = r"^\s*(?:export )?\[?[A-Za-z_0-9]+"
SIGN = r"(?<=\w) ?([=:]) ?"
VALUE = r"^([^=]*= ?)([^'\"]+)$"

# Each returns the text, or the bytes, that an editor or a person makes of a text.
SPELLINGS = {
    "plain": lambda text: text,
    "byte order mark": lambda text: "\ufeff" + text,
    "byte order mark and CRLF": lambda text: "\ufeff" + text.replace("\n", "\r\n"),
    "UTF-16LE": lambda text: ("\ufeff" + text.replace("\n", "\r\n")).encode("utf-16-le"),
    "UTF-16BE": lambda text: ("\ufeff" + text).encode("utf-16-be"),
    "UTF-16 without a mark": lambda text: text.encode("utf-16-le"),
    "GBK": lambda text: text.encode("gbk"),
    "Latin-1 comment": lambda text: text.encode() + b"# caf\xe9\n",
    "CRLF": replace("\n", "\r\n"),
    "CR": replace("\n", "\r"),
    "CRCRLF": replace("\n", "\r\r\n"),
    "mixed line ends": lambda text: text.replace("\n", "\r\n", 3),
    "no last line end": lambda text: text[:-1],
    "blank lines": replace("\n", "\n\n \t\n"),
    "first line blank": lambda text: "\n" + text,
    "long comment": lambda text: text.replace("\n", "\n# " + "x" * 5000 + "\n", 1),
    "many comments": lambda text: text.replace("\n", "\n" + "# a comment\n" * 3000, 1),
    "trailing blanks": lines("$", " \t"),
    "trailing comments": lines("$", "  # 注释"),
    "trailing semicolon comments": lines("$", " ; note"),
    "indented": lines("^", "  "),
    "indented keys": lines(r"^(?!\[)", "\t"),
    "not indented": lines(r"^\s+", ""),
    "tabs": lambda text: re.sub(r"(?m)^[^'\n]*", lambda m: m[0].replace(" ", "\t"), text),
    "blanks around signs": lines(SIGN, r"  \1  "),
    "no blanks around signs": lines(SIGN, r"\1"),
    "colons": lines(" ?= ?", ": "),
    "no signs": lines(" ?= ?", " "),
    "upper case keys": lines(KEY, lambda m: m[0].upper()),
    "capitalised keys": lines(KEY, lambda m: m[0].title()),
    "double quotes": lines(VALUE, r'\1"\2"'),
    "single quotes": lines(VALUE, r"\1'\2'"),
    "blanks after commas": replace(",", ", "),
    "no-break spaces": lines(SIGN, "\u00a0\\1\u00a0"),
    "ideographic spaces": lines("^(.*)$", "\u3000\\1\u3000"),
    "full-width equals": lines("=", "＝"),
    "full-width colons": lines("=", "："),
    "full-width commas": replace(",", "，"),
    "ideographic commas": replace(",", "、"),
    "full-width comments": replace("#", "＃"),
    "full-width brackets": lines(r"^\[(.*)\]", r"［\1］"),
    "lenticular brackets": lines(r"^\[(.*)\]", r"【\1】"),
}


def saved(text):
    """Yields the name and the bytes of each spelling that changes the text."""
    for name, spell in SPELLINGS.items():
        content = spell(text)
        content = content if isinstance(content, bytes) else content.encode()
        if name == "plain" or content != text.encode():
            yield name, content


# Other values in PAIR: the text that is replaced, and what replaces it.
VALUES = [("ha_name=sales", f"ha_name={name}") for name in
          ("", "prod.crm", "生产", "crm 生产", "-crm", "a b", "x" * 32, "x" * 33)] + [
    ("db=meta", "db=meta db"), ("user=mogha", "user=o'b\\x"), ("user=mogha", "user=a@b"),
    ("user=mogha", "user=" + "u" * 100), ("port=5432", "port=5432,5433"), ("port=5432", "port="),
    ("host=10.0.0.9", "host="), ("host=10.0.0.9", "host=m1.example,m2.example"),
    ("db_port=26000", "db_port="), ("db_port=26000", "db_port=026000"),
    ("=/mogdb/data/db1", "=/mogdb/数据 1/a#b;c"), ("=/mogdb/data/db1", "=/mogdb/\udcca\udcfd"),
    ("=True", "=ON"), ("=True", "=0"), ("=True", "="), ("=False", "=yes"),
    ("=restart", "=Failover"), ("=5/2", "="), ("=5/2", "=999/1440"),
    ("timeout=20", "timeout=10"), ("timeout=20", "timeout=0"), ("timeout=20", "timeout=0020"),
    ("vip=10.0.0.100", "vip=10.0.0.100/24"), ("vip=10.0.0.100", "vip="),
    ("=host1,host2", "=HOST1 host2,"), ("=host1,host2", "="),
    ("=10.0.0.254,10.0.0.253", "="), ("=10.1.0.2,10.2.0.2", "=10.0.0.2"),
    ("db_user=omm", "db_user=omm\nnew_setting=1"),
    ("[zone1]", "[backup7]\nip=tape\n[zone1]"), ("[zone1]", "[host3]\nip=\nheartbeat_ips=-\n[zone1]"),
    ("[zone1]", "[host10]\nip=\n[zone1]"), ("[zone1]", "[zone2]\nhosts=host2\n[zone1]"),
]
