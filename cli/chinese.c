/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/chinese.h"

#include <string.h>

/* The terms are those of doc/glossary.zh.md. */
static const struct {
	const char *english, *chinese;
} texts[] = {
	/* The frame, from cli/help.c. */
	{ "usage: ", "用法：" },
	{ "\"gaussha help COMMAND\" shows its options; gaussha(1) describes everything.",
	    "执行 \"gaussha help COMMAND\" 查看命令的选项；完整说明参见 gaussha(1)。" },

	/* Subcommands, from cli/main.c. */
	{ "show every node, and what would happen if the primary died now",
	    "显示各节点的状态，以及主机此刻故障的后果" },
	{ "show every promotion: when, from which node to which, why",
	    "显示历次升主的时间、原主机、新主机和原因" },
	{ "make another node the primary; nothing is lost",
	    "主备切换：使另一个节点成为主机，不丢失数据" },
	{ "restart openGauss, one node after another",
	    "逐个节点重启 openGauss" },
	{ "copy a standby's data anew", "重建备机：重新复制其数据" },
	{ "replace a lost node with a new machine",
	    "用新服务器替换已丢失的节点" },
	{ "promote a node by force: commits may be lost",
	    "强制将节点升为主机，可能丢失已提交的事务" },
	{ "let this region follow the other, hand over to it, or replace it",
	    "使本地域跟随另一地域、向其切换或接管其业务" },
	{ "replace the data of all nodes with a restored backup",
	    "用已还原的备份替换所有节点的数据" },
	{ "start or stop a server in a kept copy, to read its rows",
	    "启动或停止保留副本中的数据库，以读取其数据" },
	{ "continue with the remaining nodes when most are permanently lost",
	    "多数节点永久丢失后，由剩余节点继续提供服务" },
	{ "run a command, such as a backup, on one node of a role",
	    "在指定角色的一个节点上执行命令，例如备份" },
	{ "find faults of this host and its cluster, with remedies",
	    "检查本服务器及其集群，给出问题和处理方法" },
	{ "collect logs and configuration of all nodes into one file",
	    "将所有节点的日志和配置收集到一个文件中" },
	{ "make this server ready for a cluster",
	    "为本服务器做好加入集群的准备" },
	{ "make a cluster of these nodes, with its database",
	    "用指定的节点创建集群及其数据库" },
	{ "take over a running database", "纳管正在运行的数据库" },
	{ "turn MogHA's configuration into commands",
	    "将 MogHA 的配置转换为命令" },
	{ "print the status as OpenMetrics, for Prometheus",
	    "以 OpenMetrics 格式输出状态，供 Prometheus 采集" },
	{ "answer one HTTP request of a load balancer",
	    "响应负载均衡器的一次 HTTP 请求" },
	{ "make the gateway a third vote, in this node's corosync.conf",
	    "在本节点的 corosync.conf 中将网关配置为仲裁设备（第三票）" },
	{ "allow no promotion until gaussha resume",
	    "禁止升主，直到执行 gaussha resume" },
	{ "allow promotions again", "重新允许升主" },
	{ "mode=lite: allow the next failover",
	    "mode=lite：允许下一次故障切换" },

	/* Options, from cli/common/arguments.c. */
	{ "JSON, for programs", "以 JSON 格式输出，供程序读取" },
	{ "refresh every second", "每秒刷新一次" },
	{ "colours, by default on a terminal only",
	    "是否使用颜色，默认仅在终端上使用" },
	{ "the new primary", "新主机" },
	{ "the new primary, even if commits are lost",
	    "新主机，即使会丢失已提交的事务" },
	{ "skip the confirmation", "跳过确认" },
	{ "timeout, 60 by default", "超时时间，默认为 60 秒" },
	{ "run the commands instead of printing them",
	    "执行命令，而不是仅显示命令" },
	{ "the gateway; several in quotes, separated by blanks",
	    "网关；多个网关用空格分隔，并加引号" },
	{ "whether it must route messages between the nodes",
	    "网关是否必须在节点之间转发消息" },
	{ "write to this file, atomically", "以原子方式写入该文件" },
	{ "the node that is off", "已关机的节点" },
	{ "virtual address of the primary: 10.0.0.100/24; may be repeated",
	    "主机的虚拟 IP，例如 10.0.0.100/24；可多次指定" },
	{ "stop managing the database, and keep it running",
	    "取消纳管，数据库继续运行" },
	{ "print what would happen, without doing it",
	    "仅显示将要执行的操作，不实际执行" },
	{ "first let running transactions end, for at most this time",
	    "先等待正在执行的事务结束，最多等待该时长" },
	{ "logs of the last 30m, 2h or 7d; 1d by default",
	    "最近 30m、2h 或 7d 的日志，默认为 1d" },
	{ "logs from this time on: \"2026-12-25 18:30\"",
	    "日志的起始时间，例如 \"2026-12-25 18:30\"" },
	{ "logs up to this time", "日志的结束时间" },
	{ "which local users of the nodes reach the database",
	    "节点上的哪些本地用户可以连接数据库" },
	{ "only the local node", "仅收集本节点" },
	{ "only this node", "仅操作该节点" },
	{ "the standby to copy from, instead of the primary",
	    "从该备机复制数据，而不是从主机复制" },
	{ "the database, if there are several",
	    "有多个数据库时，指定其中一个" },
	{ "addresses of the new machine, in quotes; the database's first",
	    "新服务器的各个地址，加引号；数据库所用的地址在前" },
	{ "has the password of hacluster", "保存 hacluster 用户密码的文件" },
	{ "the database's directory, the same on every node",
	    "数据目录，各节点必须相同" },
	{ "of the database, 15400 by default", "数据库端口，默认为 15400" },
	{ "openGauss as it is published, to be installed",
	    "要安装的 openGauss 官方安装包" },
	{ "the checksum that the archive must have", "安装包应具有的校验和" },
	{ "the role; any: the primary if no standby streams",
	    "角色；any：优先备机，无备机在复制时用主机" },
};

const char *
chinese_find(const char *english)
{
	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++)
		if (strcmp(texts[i].english, english) == 0)
			return texts[i].chinese;
	return NULL;
}
