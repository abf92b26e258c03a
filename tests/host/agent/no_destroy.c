/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Preloaded: a kernel without CONFIG_INET_DIAG_DESTROY, which lists sockets and
 * answers EOPNOTSUPP to who wants to end one.  The request goes out as one that
 * is acknowledged and does nothing.
 */
#include <dlfcn.h>
#include <errno.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <string.h>
#include <sys/socket.h>

static int refused_fd = -1;

/* Another kind of netlink has the same number for an operation of its own. */
static int
is_diagnosis(int fd)
{
	int protocol = -1;
	socklen_t size = sizeof(protocol);

	return getsockopt(fd, SOL_SOCKET, SO_PROTOCOL, &protocol, &size) == 0 &&
	       protocol == NETLINK_SOCK_DIAG;
}

ssize_t
sendto(int fd, const void *bytes, size_t size, int flags,
    const struct sockaddr *to, socklen_t nto)
{
	ssize_t (*next)(int, const void *, size_t, int, const struct sockaddr *,
	    socklen_t) = dlsym(RTLD_NEXT, "sendto");
	struct nlmsghdr head;
	char copy[1024];

	if (to == NULL || to->sa_family != AF_NETLINK || size < sizeof(head) ||
	    size > sizeof(copy))
		return next(fd, bytes, size, flags, to, nto);
	memcpy(copy, bytes, size);
	memcpy(&head, copy, sizeof(head));
	if (head.nlmsg_type == SOCK_DESTROY && is_diagnosis(fd)) {
		head.nlmsg_type = NLMSG_NOOP;
		refused_fd = fd;
	}
	memcpy(copy, &head, sizeof(head));
	return next(fd, copy, size, flags, to, nto);
}

ssize_t
recvfrom(int fd, void *bytes, size_t size, int flags, struct sockaddr *from,
    socklen_t *nfrom)
{
	ssize_t (*next)(int, void *, size_t, int, struct sockaddr *,
	    socklen_t *) = dlsym(RTLD_NEXT, "recvfrom");
	ssize_t n = next(fd, bytes, size, flags, from, nfrom);
	int answer = -EOPNOTSUPP;

	if (fd == refused_fd && n >= (ssize_t)(sizeof(struct nlmsghdr) + 4)) {
		memcpy((char *)bytes + sizeof(struct nlmsghdr), &answer, 4);
		refused_fd = -1;
	}
	return n;
}

ssize_t __recvfrom_chk(int fd, void *bytes, size_t size, size_t room, int flags,
    struct sockaddr *from, socklen_t *nfrom);

ssize_t
__recvfrom_chk(int fd, void *bytes, size_t size, size_t room, int flags,
    struct sockaddr *from, socklen_t *nfrom)
{
	(void)room;
	return recvfrom(fd, bytes, size, flags, from, nfrom);
}
