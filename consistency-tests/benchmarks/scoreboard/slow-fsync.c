/*
 * Runs a command whose fsyncs each take longer, as on a cloud's network disk. The command keeps this process's id.
 *
 *     slow-fsync MICROSECONDS COMMAND...
 *
 * A preloaded library would not reach etcd, because Go makes its system calls directly. This program therefore has the kernel report each
 * fsync through seccomp, which needs Linux 5.5 or newer.
 */
#define _GNU_SOURCE
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pthread.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { PARALLEL_FSYNCS = 8 };

static int listener;
static useconds_t delay;

static void *delay_calls(void *unused) {
    for (;;) {
        struct seccomp_notif call = {0};
        if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) == 0) {
            usleep(delay);
            struct seccomp_notif_resp proceed = {.id = call.id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
            ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &proceed);
        }
    }
    return unused;
}

int main(int count, char **arguments) {
    if (count < 3) {
        fputs("usage: slow-fsync MICROSECONDS COMMAND...\n", stderr);
        return 2;
    }
    delay = (useconds_t)atoi(arguments[1]);
    struct sock_filter rules[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 2, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
    };
    struct sock_fprog filter = {sizeof rules / sizeof *rules, rules};
    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    listener = (int)syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER, &filter);
    if (listener < 0) {
        perror("seccomp");
        return 2;
    }
    if (fork() == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        for (int started = 1; started < PARALLEL_FSYNCS; started++) {
            pthread_t thread;
            pthread_create(&thread, NULL, delay_calls, NULL);
        }
        delay_calls(NULL);
    }
    execvp(arguments[2], arguments + 2);
    perror(arguments[2]);
    return 2;
}
