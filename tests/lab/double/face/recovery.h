/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * recovery.h - point-in-time recovery by recovery.conf, without a new timeline.
 */
#ifndef FACE_RECOVERY_H
#define FACE_RECOVERY_H

void recovery_init(void);

#endif
