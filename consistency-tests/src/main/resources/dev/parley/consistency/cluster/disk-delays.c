/*
 * Delays the writes, fsyncs and positional reads of a JVM that preloads this library. The class DiskDelays compiles and controls it.
 *
 * The variable DISK_DELAYS names a directory. While the file "rule" exists there, its one line selects the calls to delay:
 *
 *     MILLISECONDS CALLS STDERR PREFIX
 *
 * A negative number of milliseconds blocks a call for as long as the rule applies. CALLS is a sum of the values of "enum call". The
 * rule covers the files whose path begins with PREFIX, and also standard error if STDERR is 1. The library appends the path of each
 * delayed call to the file "delayed". No delayed call fails, and no data is lost.
 *
 * Whatever the rule says, positional reads of a file with the sticky bit fail with EIO. Like a bad sector, that mark stays with the file
 * when it is renamed, and does not affect a new file of the same name.
 *
 * The library is compiled on the host and may be loaded in a container with an older C library. It therefore makes system calls directly
 * instead of using dlsym, whose symbol version differs between releases of glibc.
 */
#define _DEFAULT_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

enum { POLL_MILLIS = 10 };
enum call { WRITE = 1, SYNC = 2, READ = 4 };

extern char *program_invocation_short_name;

static char rule_file[PATH_MAX];
static char delayed_file[PATH_MAX];

/* The suite's own shells in a container inherit the variables, and they must keep working during a stall. */
__attribute__((constructor)) static void configure(void) {
    const char *directory = getenv("DISK_DELAYS");
    if (directory && strcmp(program_invocation_short_name, "java") == 0) {
        snprintf(rule_file, sizeof rule_file, "%s/rule", directory);
        snprintf(delayed_file, sizeof delayed_file, "%s/delayed", directory);
    }
}

static bool read_rule(char *rule, size_t size) {
    int file = open(rule_file, O_RDONLY | O_CLOEXEC);
    if (file < 0) {
        return false;
    }
    ssize_t length = read(file, rule, size - 1);
    close(file);
    rule[length > 0 ? length : 0] = '\0';
    return length > 0;
}

/* Returns the delay of a call, or 0 if no rule applies. If a rule applies, the path of the file is left in the buffer. */
static long delay_millis(int fd, enum call call, char path[PATH_MAX]) {
    char rule[PATH_MAX];
    if (!read_rule(rule, sizeof rule)) {
        return 0;
    }
    char *rest = rule;
    long millis = strtol(rest, &rest, 10);
    long calls = strtol(rest, &rest, 10);
    bool covers_stderr = strtol(rest, &rest, 10);
    const char *prefix = rest + 1;
    if (!(calls & call)) {
        return 0;
    }
    if (fd == STDERR_FILENO) {
        strcpy(path, "stderr");
        return covers_stderr ? millis : 0;
    }
    char link[32];
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t length = readlink(link, path, PATH_MAX - 2);
    if (length < 0) {
        return 0;
    }
    /* With a trailing slash, the prefix "tables/" also matches an fsync of the directory itself. */
    strcpy(path + length, "/");
    bool matches = strncmp(path, prefix, strlen(prefix)) == 0;
    path[length] = '\0';
    return matches ? millis : 0;
}

static void record(char *path) {
    int file = open(delayed_file, O_WRONLY | O_APPEND | O_CLOEXEC);
    if (file >= 0) {
        struct iovec line[] = {{path, strlen(path)}, {"\n", 1}};
        syscall(SYS_writev, file, line, 2);
        close(file);
    }
}

/* Signals do not shorten the sleep, just as they do not interrupt a thread that waits for a real disk. */
static void sleep_millis(long millis) {
    struct timespec left = {millis / 1000, millis % 1000 * 1000000};
    while (nanosleep(&left, &left) != 0 && errno == EINTR) {
    }
}

static void delay(int fd, enum call call) {
    if (rule_file[0] == '\0') {
        return;
    }
    int saved_errno = errno;
    char path[PATH_MAX];
    long millis = delay_millis(fd, call, path);
    if (millis != 0) {
        record(path);
        for (; millis < 0; millis = delay_millis(fd, call, path)) {
            sleep_millis(POLL_MILLIS);
        }
        sleep_millis(millis);
    }
    errno = saved_errno;
}

int fsync(int fd) {
    delay(fd, SYNC);
    return syscall(SYS_fsync, fd);
}

int fdatasync(int fd) {
    delay(fd, SYNC);
    return syscall(SYS_fdatasync, fd);
}

ssize_t write(int fd, const void *bytes, size_t count) {
    delay(fd, WRITE);
    return syscall(SYS_write, fd, bytes, count);
}

ssize_t writev(int fd, const struct iovec *buffers, int count) {
    delay(fd, WRITE);
    return syscall(SYS_writev, fd, buffers, count);
}

ssize_t pwrite(int fd, const void *bytes, size_t count, off_t offset) {
    delay(fd, WRITE);
    return syscall(SYS_pwrite64, fd, bytes, count, offset);
}

ssize_t pwrite64(int fd, const void *bytes, size_t count, off_t offset) {
    return pwrite(fd, bytes, count, offset);
}

ssize_t pread(int fd, void *bytes, size_t count, off_t offset) {
    delay(fd, READ);
    struct stat file;
    if (syscall(SYS_fstat, fd, &file) == 0 && (file.st_mode & S_ISVTX)) {
        errno = EIO;
        return -1;
    }
    return syscall(SYS_pread64, fd, bytes, count, offset);
}

ssize_t pread64(int fd, void *bytes, size_t count, off_t offset) {
    return pread(fd, bytes, count, offset);
}
