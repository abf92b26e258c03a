/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/help.h"

#include <string.h>

/* The terms are those of doc/glossary.zh.md. */
static const struct {
	const char *english, *chinese;
} texts[] = {
	/* The frame, from cli/help.c. */
	{ "usage: ", "用法：" },
	{ "Example: ", "示例：" },
	{ "Did you mean: ", "您是否要执行：" },
	{ "Set up a cluster:", "部署集群：" },
	{ "Look at it:", "查看状态：" },
	{ "Operate it:", "日常运维：" },
	{ "In an emergency:", "应急处理：" },
	{ "\"gaussha help COMMAND\" shows its options; gaussha(1) describes everything.",
	    "执行 \"gaussha help COMMAND\" 查看命令的选项；完整说明参见 gaussha(1)。" },

	/* Subcommands, from cli/main.c. */
	{ "show every node, and what would happen if the primary died now",
	    "显示各节点的状态，以及主机此刻故障的后果" },
	{ "show every promotion: when, from which node to which, why",
	    "显示历次升主的时间、原主机、新主机和原因" },
	{ "make another node the primary; nothing is lost",
	    "主备切换：使另一个节点成为主机，不丢失数据" },
	{ "change settings of openGauss on all nodes",
	    "在所有节点上修改 openGauss 参数" },
	{ "add or remove a rule of pg_hba.conf on all nodes",
	    "在所有节点上增加或删除 pg_hba.conf 规则" },
	{ "restart openGauss, one node after another",
	    "逐个节点重启 openGauss" },
	{ "copy a standby's data anew", "重建备机：重新复制其数据" },
	{ "add a node to the cluster", "向集群增加节点" },
	{ "remove a node from the cluster", "从集群删除节点" },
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
	{ "take openGauss to a later release", "将 openGauss 升级到更高版本" },
	{ "set up daily backups, list them, or make one now",
	    "配置每日备份、查看备份或立即备份" },
	{ "setup tries a directory that all nodes share, archives the WAL there, makes the\n"
	  "first backup and schedules the others. list shows the backups and the times\n"
	  "that can be restored. now makes a backup on this node, and off ends the\n"
	  "schedule. A timer runs due on every node. Run it as root on any node.",
	    "setup 检查各节点的共享目录，开启 WAL 归档，执行首次备份并安排后续备份。\n"
	    "list 列出备份及可恢复的时间范围。now 在本节点立即备份，off 关闭定时备份。\n"
	    "due 由各节点的定时器执行。以 root 用户在任一节点上执行。" },
	{ "Keeps this many good backups.", "保留的有效备份个数。" },
	{ "Makes the daily backup then; the default is 02:00.",
	    "每日备份的时间，默认为 02:00。" },
	{ "run a command, such as a backup, on one node of a role",
	    "在指定角色的一个节点上执行命令，例如备份" },
	{ "find faults on all nodes of the cluster, with remedies",
	    "检查集群的所有节点，给出问题和处理方法" },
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
	{ "show or set how long a node may stall without a failover",
	    "查看或设置节点停顿多久不触发故障切换" },
	{ "allow promotions again", "重新允许升主" },
	{ "mode=lite: allow the next failover",
	    "mode=lite：允许下一次故障切换" },

	/* Their descriptions. */
	{ "Makes this server ready for a cluster: it starts pcsd and the time service,\n"
	  "opens the firewall, and sets up a watchdog and the password of hacluster.\n"
	  "Run it as root on every server. It changes only what is missing.",
	    "为本服务器加入集群做准备：启动 pcsd 和时间同步服务，放行防火墙端口，\n"
	    "配置看门狗和 hacluster 的密码。请以 root 用户在每台服务器上执行。\n"
	    "该命令只补充缺少的配置。" },
	{ "Makes a cluster of these nodes, with a database and its virtual IP. Run it\n"
	  "as root on one node, after gaussha prepare on all of them. Without --apply\n"
	  "it only prints its plan. After a failure, repeat it to continue.",
	    "用指定的节点创建集群、数据库和虚拟 IP。在所有节点上执行 gaussha prepare 后，\n"
	    "以 root 用户在其中一个节点上执行。不加 --apply 时只显示计划。\n"
	    "失败后重新执行即可继续。" },
	{ "Brings a running primary and its standbys under the cluster without stopping\n"
	  "them. Run it as root on the primary's node. It prints its plan, and --apply\n"
	  "carries it out. --undo also releases a database that gaussha create has made.",
	    "在不停库的情况下纳管运行中的主机和备机。请以 root 用户在主机所在节点执行。\n"
	    "命令先显示计划，加 --apply 后执行。\n"
	    "--undo 同样适用于 gaussha create 创建的数据库。" },
	{ "Reads MogHA's node.conf, and prints what becomes of each setting and the\n"
	  "commands that make the cluster. Read its notes first. For a database that is\n"
	  "running, use gaussha adopt.",
	    "读取 MogHA 的 node.conf，显示各配置项的对应关系以及创建集群的命令。\n"
	    "请先阅读其中的提示。数据库正在运行时请使用 gaussha adopt。" },
	{ "Manages the quorum device, by which the gateway decides between two halves\n"
	  "of the cluster. Run enable as root on every node, and again after adding or\n"
	  "removing a node. With confirm you declare that a lost node is off: if it is\n"
	  "not, both nodes may serve.",
	    "管理仲裁设备：集群分为两半时由网关裁决。请以 root 用户在每个节点上执行\n"
	    "enable，增删节点后须重新执行。confirm 用于确认失联节点已关机；\n"
	    "如果该节点实际未关机，两个节点可能同时提供服务。" },
	{ "Shows the role, state and lag of every node. The sentence below the table\n"
	  "says what would happen if the primary failed now. The terms are explained in\n"
	  "/usr/share/doc/gaussha/glossary.md.",
	    "显示各节点的角色、状态和复制延迟。表格下方说明主机此刻故障的后果。\n"
	    "术语见 /usr/share/doc/gaussha/glossary.zh.md。" },
	{ "Examines all nodes, the cluster and the database's settings, and prints\n"
	  "remedies. It changes nothing. Run it as root on any node. The exit status\n"
	  "is 1 if it finds a fault.",
	    "检查所有节点、集群和数据库参数，并给出处理方法，不做任何修改。\n"
	    "请以 root 用户在任一节点上执行。发现故障时退出码为 1。" },
	{ "Shows the recent promotions with their cause and duration, and the recent\n"
	  "fencings.",
	    "显示最近的升主记录及其原因和耗时，以及最近的隔离记录。" },
	{ "Collects the logs, status and configuration of all nodes into one archive.\n"
	  "Run it as root. Known kinds of passwords are removed, but logs can contain\n"
	  "SQL and its data.",
	    "将所有节点的日志、状态和配置收集到一个压缩包中。请以 root 用户执行。\n"
	    "已知类型的密码会被删除，但日志中可能含有 SQL 及其数据。" },
	{ "Prints the status as OpenMetrics, for Prometheus. Once enabled,\n"
	  "gaussha-metrics.timer writes it to a file every 15 seconds.",
	    "以 OpenMetrics 格式输出状态，供 Prometheus 采集。\n"
	    "启用 gaussha-metrics.timer 后，每 15 秒写入一次文件。" },
	{ "Answers a load balancer's HTTP request for this node's role. Enable\n"
	  "gaussha-health.socket to serve port 8008. Run by hand, it reads one request\n"
	  "from standard input.",
	    "响应负载均衡器查询本节点角色的 HTTP 请求。启用 gaussha-health.socket 后\n"
	    "在 8008 端口提供服务。手动执行时从标准输入读取一个请求。" },
	{ "Makes a standby the primary, and the old primary its standby. No commit is\n"
	  "lost, but clients must reconnect. Without --to, the best standby is chosen.",
	    "将备机升为主机，原主机降为备机。已提交的事务不会丢失，客户端需要重新连接。\n"
	    "不指定 --to 时自动选择最合适的备机。" },
	{ "Changes settings in postgresql.conf on all nodes, also on one that is off and\n"
	  "returns, and says whether a restart is needed. Run it as root on any node.\n"
	  "Without --apply it only checks the values and prints its plan.",
	    "在所有节点上修改 postgresql.conf 中的参数，并提示是否需要重启。\n"
	    "离线节点恢复后自动应用。以 root 用户在任一节点上执行。\n"
	    "不加 --apply 时仅校验取值并显示计划。" },
	{ "Adds or removes a rule of pg_hba.conf on all nodes, also on one that is off\n"
	  "and returns. A new rule goes before any rule that would hide it. Run it as\n"
	  "root on any node. Without --apply it only checks the rule and prints its plan.",
	    "在所有节点上增加或删除 pg_hba.conf 规则，离线节点恢复后自动应用。\n"
	    "新规则排在会遮蔽它的规则之前。以 root 用户在任一节点上执行。\n"
	    "不加 --apply 时仅校验规则并显示计划。" },
	{ "Restarts openGauss so that changed settings take effect: first the standbys,\n"
	  "one by one, then the primary by a switchover.",
	    "重启 openGauss 使参数生效：先逐个重启备机，再通过主备切换重启主机。" },
	{ "Replaces a standby's data with a new copy. Data that may have commits which\n"
	  "the primary lacks is renamed first; if that is impossible, it is\n"
	  "overwritten.",
	    "重新复制备机的全部数据。如果原数据可能含有主机没有的事务，\n"
	    "会先重命名保留；无法重命名时将被覆盖。" },
	{ "Upgrades openGauss and its catalog, one node after another. As root, run it\n"
	  "with --archive on every node, then with --apply on one of them, and finally\n"
	  "with --commit or --undo. Without an option it checks and prints its plan.",
	    "逐个节点升级 openGauss 及其系统表。请以 root 用户先在每个节点上带 --archive\n"
	    "执行，再在任一节点上带 --apply 执行，最后用 --commit 提交或用 --undo 回退。\n"
	    "不带选项时只做检查并显示计划。" },
	{ "Adds a server on which gaussha prepare has run, and waits until it can take\n"
	  "over. Run it as root on a node of the cluster. NODE is a name, or\n"
	  "NAME=ADDRESS. Without --apply it only prints its plan.",
	    "增加一台已执行 gaussha prepare 的服务器，并等待其具备接管能力。\n"
	    "请以 root 用户在集群节点上执行。NODE 为节点名或 NAME=ADDRESS。\n"
	    "不加 --apply 时只显示计划。" },
	{ "Removes a standby's node, whether it runs or is off, and keeps its files.\n"
	  "Run it as root on a node that stays. Without --apply it only prints its plan.",
	    "删除备机所在的节点（运行中或已关机均可），其文件保留。\n"
	    "请以 root 用户在保留的节点上执行。不加 --apply 时只显示计划。" },
	{ "Removes the lost node OLD, and adds the prepared server NEW. Run it as root on\n"
	  "a remaining node. Without --apply it only prints its plan. With --yes or\n"
	  "without a terminal, it adds NEW only if --password-file is given.",
	    "删除故障节点 OLD，并增加已准备好的服务器 NEW。\n"
	    "请以 root 用户在剩余节点上执行。不加 --apply 时只显示计划。\n"
	    "使用 --yes 或没有终端时，须指定 --password-file 才会增加 NEW。" },
	{ "Runs a command if this node is the one chosen for the role, and otherwise\n"
	  "exits with 0. So the same timer on all nodes makes one backup. The role any\n"
	  "means a standby, or the primary if no standby streams.",
	    "本节点是该角色选中的节点时执行命令，否则直接以 0 退出，\n"
	    "因此各节点配置相同的定时任务也只会备份一次。\n"
	    "any 表示优先选择备机，没有备机在复制时选择主机。" },
	{ "Forbids all promotions, even if the primary fails, until you run gaussha\n"
	  "resume. Pacemaker still starts and stops databases.",
	    "禁止升主，即使主机故障也不例外，直到执行 gaussha resume。\n"
	    "Pacemaker 仍会启停数据库。" },
	{ "Shows or sets how long a node or the network may stall without a failover or\n"
	  "a reboot, from 2 to 120 seconds. A failover after a power cut waits as long.\n"
	  "Run it as root on any node. Without --apply it only prints its plan.",
	    "查看或设置节点或网络停顿多久不触发故障切换或重启，取值为 2 到 120 秒。\n"
	    "断电后的故障切换也需等待同样的时间。以 root 用户在任一节点上执行。\n"
	    "不加 --apply 时仅显示计划。" },
	{ "Allows promotions again after gaussha pause.",
	    "在执行 gaussha pause 之后重新允许升主。" },
	{ "Allows the next failover of a database with mode=lite, which fails over only\n"
	  "once. Run it on the primary's node.",
	    "mode=lite 的数据库只自动切换一次，该命令允许下一次故障切换。\n"
	    "请在主机所在节点执行。" },
	{ "Changes which of two regions leads. With follow, this region copies the\n"
	  "other one. With switch, it hands over to the other one and loses no commit.\n"
	  "With takeover, it replaces a lost region, and commits may be lost.",
	    "调整两个地域的主备关系。follow 使本地域跟随另一地域；\n"
	    "switch 将业务切换到另一地域，不丢失数据；\n"
	    "takeover 接管故障地域的业务，可能丢失已提交的事务。" },
	{ "Promotes a node although the nodes with the last commits are missing.\n"
	  "Acknowledged commits may be lost, so use it only if those nodes will never\n"
	  "return. It asks first.",
	    "在持有最新提交的节点不在线时强制升主。已确认的事务可能丢失，\n"
	    "请仅在这些节点无法恢复时使用。执行前会要求确认。" },
	{ "Removes the lost nodes from a cluster that has no majority, so that the\n"
	  "others serve again. Run it as root on a remaining node. It shows what may be\n"
	  "lost, and asks. This cannot be undone.",
	    "集群失去多数派时移除故障节点，使剩余节点恢复服务。请以 root 用户在\n"
	    "剩余节点上执行。命令会显示可能丢失的数据并要求确认。此操作不可撤销。" },
	{ "Takes all nodes back to the backup that you have restored into DIRECTORY.\n"
	  "The database loses all later commits. Run it as root on the node with that\n"
	  "directory. It asks before it stops the database.",
	    "将所有节点恢复到已还原至 DIRECTORY 的备份，数据库将不再包含此后的事务。\n"
	    "请以 root 用户在该目录所在节点执行。停止数据库之前会要求确认。" },
	{ "Starts or stops a private server in a data directory that a restore or\n"
	  "a rebuild has kept, so that you can read its rows. Run it as the database's\n"
	  "owner.",
	    "在恢复或重建时保留的数据目录中启动或停止数据库（仅属主可连接），\n"
	    "以便读取其中的数据。请以数据库属主用户执行。" },

	/* Options, from cli/arguments.c. */
	{ "Prints JSON, for programs.", "以 JSON 格式输出，供程序读取。" },
	{ "Refreshes the output every second.", "每秒刷新一次。" },
	{ "Uses colours; by default only on a terminal.",
	    "指定是否使用颜色，默认仅在终端上使用。" },
	{ "Makes this node the new primary.", "指定新主机。" },
	{ "Promotes this node even if commits are lost.",
	    "将该节点升主，即使会丢失已提交的事务。" },
	{ "Skips the confirmation.", "跳过确认。" },
	{ "Waits at most this long; the default is 60.",
	    "指定最长等待时间，默认为 60 秒。" },
	{ "Runs the commands instead of only printing them.",
	    "执行命令，而不是仅显示命令。" },
	{ "Names the gateway that votes, or several in quotes.",
	    "指定仲裁网关；多个网关用空格分隔，并加引号。" },
	{ "Sets whether the gateway relays between nodes.",
	    "指定网关是否在节点之间转发消息。" },
	{ "Writes to this file, and replaces it atomically.",
	    "以原子方式写入该文件。" },
	{ "Names the node that you know to be off.", "指定已确认关机的节点。" },
	{ "Gives the primary this virtual IP. It may be repeated.",
	    "指定主机的虚拟 IP，可多次指定。" },
	{ "Stops managing the database, and keeps it running.",
	    "取消纳管，数据库继续运行。" },
	{ "Prints what would happen, and changes nothing.",
	    "仅显示将要执行的操作，不实际执行。" },
	{ "Makes the upgrade final.", "提交升级，此后无法回退。" },
	{ "Goes back to the old release, until the commit.",
	    "回退到原版本，仅限提交之前。" },
	{ "Upgrades only the catalog, from this release.",
	    "仅升级系统表，从该版本号开始。" },
	{ "Restarts only this node.", "仅重启该节点。" },
	{ "Copies from this standby instead of the primary.",
	    "从该备机复制数据，而不是从主机复制。" },
	{ "Names the database's resource, if there are several.",
	    "有多个数据库时，指定其资源名。" },
	{ "Lists the new node's addresses, the database's first.",
	    "指定新服务器的各个地址，加引号，数据库地址在前。" },
	{ "Reads the password of hacluster from this file.",
	    "从该文件读取 hacluster 用户的密码。" },
	{ "Names the data directory, the same on every node.",
	    "指定数据目录，各节点必须相同。" },
	{ "Names the database's port; the default is 15400.",
	    "指定数据库端口，默认为 15400。" },
	{ "Installs openGauss from this published archive.",
	    "从该官方安装包安装 openGauss。" },
	{ "Refuses the archive unless it has this checksum.",
	    "校验和与该值不符时拒绝安装。" },
	{ "Chooses a node of this role.", "选择该角色的一个节点。" },
	{ "Pauses this PgBouncer during the switchover.",
	    "在主备切换期间暂停该 PgBouncer。" },
	{ "Gives the pooler's transactions this long to end.",
	    "等待连接池中的事务结束，最多等待该时长。" },
	{ "First gives running transactions this long to end.",
	    "先等待正在执行的事务结束，最多等待该时长。" },
	{ "Takes logs of the last 30m, 2h or 7d; the default is 1d.",
	    "收集最近 30m、2h 或 7d 的日志，默认为 1d。" },
	{ "Takes logs from a time such as \"2026-12-25 18:30\".",
	    "指定日志的起始时间，例如 \"2026-12-25 18:30\"。" },
	{ "Takes logs up to this time.", "指定日志的结束时间。" },
	{ "Covers this node only.", "仅针对本节点。" },
	{ "Exits with 1 on a warning too, for monitoring.",
	    "存在警告时退出码也为 1，供监控使用。" },
	{ "Tolerates stalls this long; by default 2, in a VM 5.",
	    "容忍的停顿时间；默认 2 秒，虚拟机中为 5 秒。" },
	{ "Limits which users of the nodes can connect.",
	    "限制节点上哪些本地用户可以连接数据库。" },
};

const char *
chinese_find(const char *english)
{
	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++)
		if (strcmp(texts[i].english, english) == 0)
			return texts[i].chinese;
	return NULL;
}
