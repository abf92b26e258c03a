# SPDX-License-Identifier: GPL-2.0-or-later
"""A stand-in for firewalld in a node: firewall-cmd with a running and a permanent
configuration, which filters the ports of the service high-availability with nftables.
It admits all other ports.  tests/host/platforms/test_install.py has the real firewalld."""
from tests.lab.cluster import address

FIREWALL_CMD = r"""#!/bin/sh
cd /etc/firewalld || exit
exec 9>lock; flock 9
file=running set=
for word; do case $word in
--permanent) file=permanent;;
--ipset=*) set=${word#*=};;
esac; done
for word; do case $word in
--permanent|--ipset=*|--type=*|--family=*) ;;
--list-all-zones) cat $file; exit;;
--get-entries) sed -n "s/^$set entry=//p" $file; exit;;
--query-*) grep -qxF "$set ${word#--query-}" $file; exit;;
--new-ipset=*) touch "ipsets/${word#*=}.xml";;
--add-*) grep -qxF "$set ${word#--add-}" $file || echo "$set ${word#--add-}" >>$file;;
--remove-*) grep -vxF "$set ${word#--remove-}" $file >new; mv new $file;;
--reload) cp permanent running;;
*) exit 2;;
esac; done
test $file = running || exit 0
{
    echo 'table inet firewalld; delete table inet firewalld'
    echo 'table inet firewalld { chain input { type filter hook input priority 10'
    echo 'iif lo accept'
    if grep -q 'ipset=gaussha-nodes service name=high-availability accept' running; then
        sed -n 's/^gaussha-nodes entry=\(.*\)/ip saddr \1 accept/p' running
    fi
    if ! grep -qx ' service=high-availability' running; then
        echo 'tcp dport 2224 reject'
        echo 'udp dport 5404-5412 reject'
    fi
    echo '}; }'
} | nft -f -
"""
INSTALL = """install -D /dev/stdin /run/more/firewall-cmd && cp /bin/sleep /run/more/firewalld &&
mount -t overlay -o lowerdir=/run/more:/usr/sbin none /usr/sbin &&
mkdir -p /etc/firewalld/ipsets && touch /etc/firewalld/permanent && firewall-cmd --reload"""
CONNECT = "import socket, sys; socket.create_connection(sys.argv[1:], 10)"


def start(lab, node):
    """Returns the process that stands for the daemon."""
    lab.exec_(node, "sh", "-c", INSTALL, stdin=FIREWALL_CMD, check=True)
    return lab.popen(node, "firewalld", "infinity")


def reaches(lab, source, node, port):
    return lab.exec_(source, "python3", "-c", CONNECT, address(node), str(port)).returncode == 0
