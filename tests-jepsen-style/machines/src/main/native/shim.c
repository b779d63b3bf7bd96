/*
 * Injects clock and disk faults into one process. The library is loaded with LD_PRELOAD and intercepts
 * libc calls. ShimControl.java controls it through a page of shared memory. It is a single file so that
 * all shared state can be static, and therefore invisible to the process.
 *
 *   BATON_SHIM       the control file; if unset, every call is passed through unchanged
 *   BATON_SHIM_DISK  the directory to which disk faults apply; if unset, there are none
 *
 * The library cannot intercept waits inside libc (sleep, timerfd, raw futex calls), files written through
 * mapped memory or stdio, or reads of /proc/uptime through stdio. JDK 25, RocksDB, gRPC and Ratis use none
 * of these in a way that affects the tests.
 *
 * Requires 64-bit little-endian Linux with glibc. The process must be in the harness's time namespace,
 * because the harness supplies the time from which a clock rate applies.
 *
 * Thread-safe and lock-free. Nothing is allocated after loading.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <semaphore.h>
#include <signal.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/statfs.h>
#include <sys/statvfs.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

/* ------------------------------------------------------------------ the control page */

/* "BATSHIM1", which includes the version. The layout must match ControlPage.java. */
#define MAGIC 0x314d494853544142LL
#define PAGE 4096

typedef _Atomic int64_t word;

struct control {
  word magic;
  /* Odd while the five words below are being written. */
  word sequence;
  word base_real; /* CLOCK_MONOTONIC at the last rate change, in ns */
  word base_fake; /* the process's fake time at that moment, in ns */
  word rate;      /* the bits of a double */
  word boot_ahead;
  word wall_ahead;
  word unused_1;

  word fsync_delay; /* ns */
  word fsync_errno;
  word fsync_errors; /* remaining failures; negative means unlimited */
  word write_errno;
  word write_errors;
  word write_max_bytes; /* maximum bytes per call; 0 means no limit */
  word free_bytes; /* negative means that the real value is reported */
  word unused_2;

  /* The process writes the remaining fields. */
  word pid;
  word fsyncs;
  word fsyncs_delayed;
  word fsyncs_failed;
  word writes_failed;
  word writes_cut;
  word space_answers;
  word waits;
  word uptime_reads;
  word trapped;

  /* The trap, which the harness writes. It catches one kind of operation on some files. */
  word trap_operation; /* an enum operation, or 0 if no trap is set */
  word trap_errno;     /* 0 means that the operation stalls */
  char trap_path[64];  /* a part of the files' paths */
};

static struct control *control;
static char disk[PATH_MAX];
static size_t disk_length;
/* How far CLOCK_BOOTTIME was ahead of CLOCK_MONOTONIC at load. */
static int64_t boot_offset;

#define COUNT(counter) atomic_fetch_add_explicit(&control->counter, 1, memory_order_relaxed)
#define GET(field) atomic_load_explicit(&control->field, memory_order_relaxed)

/* Looks up libc's definition of a function. Concurrent lookups are harmless. */
#define REAL(name)                                                              \
  static __typeof__(&name) real_##name;                                         \
  if (!__atomic_load_n(&real_##name, __ATOMIC_RELAXED))                         \
  __atomic_store_n(&real_##name, (__typeof__(&name))find(#name), __ATOMIC_RELAXED)

static void *find(const char *name) {
  /* x86-64 has two versions of the condition variable functions. Programs use this one. */
  void *found = strncmp(name, "pthread_cond_", 13) ? NULL : dlvsym(RTLD_NEXT, name, "GLIBC_2.3.2");
  if (!found) found = dlsym(RTLD_NEXT, name);
  if (!found) abort();
  return found;
}

static void *map(const char *path) {
  int fd = open(path, O_RDWR | O_CLOEXEC);
  if (fd < 0) return MAP_FAILED;
  void *mapped = mmap(NULL, PAGE, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  close(fd);
  return mapped;
}

static int64_t real_now(clockid_t id);

/*
 * Returns how far CLOCK_BOOTTIME is ahead of CLOCK_MONOTONIC. Takes the maximum of several readings,
 * because an interruption between the two calls makes a reading too small.
 */
static int64_t boot_lead(void) {
  int64_t most = INT64_MIN;
  for (int i = 0; i < 5; i++) {
    int64_t boot = real_now(CLOCK_BOOTTIME), lead = boot - real_now(CLOCK_MONOTONIC);
    if (lead > most) most = lead;
  }
  return most;
}

/* Exits if the control file is invalid, so that the process cannot silently run without faults. */
__attribute__((constructor(101))) static void load(void) {
  const char *path = getenv("BATON_SHIM");
  if (!path) return;
  struct control *page = map(path);
  if (page == MAP_FAILED || atomic_load(&page->magic) != MAGIC) {
    fprintf(stderr, "shim: %s is not a control file of this version\n", path);
    _exit(127);
  }
  const char *prefix = getenv("BATON_SHIM_DISK");
  if (prefix && *prefix && !realpath(prefix, disk)) strncpy(disk, prefix, sizeof disk - 1);
  disk_length = strlen(disk);
  boot_offset = boot_lead();
  atomic_store(&page->pid, getpid());
  control = page;
}

/* ------------------------------------------------------------------ reading clocks */

#define SECOND 1000000000LL

static int64_t nanos(const struct timespec *t) {
  return t->tv_sec > INT64_MAX / SECOND - 1 ? INT64_MAX : t->tv_sec * SECOND + t->tv_nsec;
}

static struct timespec timespec_of(int64_t nanos) {
  if (nanos < 0) nanos = 0;
  return (struct timespec){nanos / SECOND, nanos % SECOND};
}

static int64_t real_now(clockid_t id) {
  REAL(clock_gettime);
  struct timespec now;
  real_clock_gettime(id, &now);
  return nanos(&now);
}

/* A consistent snapshot of the real time and the parameters of the fake clocks. */
struct view {
  int64_t now; /* the real CLOCK_MONOTONIC */
  int64_t base_real, base_fake, boot_ahead, wall_ahead;
  double rate;
};

/* A writer that holds the sequence lock for this long is assumed to have died. */
#define WRITER_TIMEOUT (10 * SECOND)

/*
 * Takes a snapshot. The clock is read inside the sequence lock, and the harness also reads its clock
 * inside the lock. A reader that sees the old rate therefore has a time from before the change, and one
 * that sees the new rate has a time from after it, so time never appears to go backwards.
 */
static struct view read_view(void) {
  struct view view;
  for (int64_t tries = 0, since = 0;; tries++) {
    int64_t before = atomic_load_explicit(&control->sequence, memory_order_acquire);
    view.now = real_now(CLOCK_MONOTONIC);
    view.base_real = GET(base_real);
    view.base_fake = GET(base_fake);
    int64_t bits = GET(rate);
    memcpy(&view.rate, &bits, sizeof bits);
    view.boot_ahead = GET(boot_ahead);
    view.wall_ahead = GET(wall_ahead);
    atomic_thread_fence(memory_order_acquire);
    if (!(before & 1) && GET(sequence) == before) return view;
    if (tries == 0) since = view.now;
    if (view.now - since > WRITER_TIMEOUT) return view;
    if (tries > 100) sched_yield();
  }
}

static int64_t monotonic(const struct view *view) {
  int64_t elapsed = view->now - view->base_real;
  return view->base_fake + (view->rate == 1 ? elapsed : (int64_t)((double)elapsed * view->rate));
}

static int64_t boot_time(const struct view *view) {
  return monotonic(view) + boot_offset + view->boot_ahead;
}

static int is_monotonic(clockid_t id) {
  return id == CLOCK_MONOTONIC || id == CLOCK_MONOTONIC_RAW || id == CLOCK_MONOTONIC_COARSE;
}

static int is_boot(clockid_t id) { return id == CLOCK_BOOTTIME || id == CLOCK_BOOTTIME_ALARM; }

static int is_wall(clockid_t id) {
  return id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE || id == CLOCK_REALTIME_ALARM;
}

static int is_faked(clockid_t id) { return is_monotonic(id) || is_boot(id) || is_wall(id); }

/* Returns the fake time of the given clock. */
static int64_t fake_now(clockid_t id) {
  struct view view = read_view();
  if (is_wall(id)) return real_now(CLOCK_REALTIME) + view.wall_ahead;
  return is_boot(id) ? boot_time(&view) : monotonic(&view);
}

int clock_gettime(clockid_t id, struct timespec *now) {
  if (!control || !is_faked(id)) {
    REAL(clock_gettime);
    return real_clock_gettime(id, now);
  }
  *now = timespec_of(fake_now(id));
  return 0;
}

int gettimeofday(struct timeval *restrict now, void *restrict zone) {
  if (!control) {
    REAL(gettimeofday);
    return real_gettimeofday(now, zone);
  }
  int64_t wall = fake_now(CLOCK_REALTIME);
  *now = (struct timeval){wall / SECOND, wall % SECOND / 1000};
  return 0;
}

time_t time(time_t *seconds) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (seconds) *seconds = now.tv_sec;
  return now.tv_sec;
}

/* ------------------------------------------------------------------ waiting */

/* Waits are split into slices of at most this many real ns, because the rate may change during a wait. */
#define SLICE 200000000LL

/* Returns the next slice of a wait for a fake deadline in real ns, or 0 if the deadline has passed. */
static int64_t slice_until(clockid_t id, int64_t deadline) {
  double rate = is_wall(id) ? 1 : read_view().rate;
  int64_t left = deadline - fake_now(id);
  if (left <= 0) return 0;
  double real = (double)left / rate;
  return real > SLICE ? SLICE : (int64_t)real + 1;
}

/* Returns the fake time that is `length` ns from now. */
static int64_t after(clockid_t id, int64_t length) {
  int64_t now = fake_now(id);
  return length > INT64_MAX - now ? INT64_MAX : now + length;
}

/*
 * Infers the clock of a deadline from its value. Monotonic time counts from boot and is a few years at
 * most, while wall clock time counts from 1970. A deadline of 0 or less has passed on either clock.
 */
static clockid_t clock_of(const struct timespec *deadline) {
  return deadline->tv_sec < 500000000 ? CLOCK_MONOTONIC : CLOCK_REALTIME;
}

static int is_valid(const struct timespec *time) {
  return time && time->tv_nsec >= 0 && time->tv_nsec < SECOND;
}

/*
 * Reports the end of a slice as a spurious wakeup, which POSIX allows. Waiting again here would lose a
 * signal that arrives between two slices.
 */
static int end_of_slice(int result, clockid_t id, int64_t deadline) {
  return result == ETIMEDOUT && fake_now(id) < deadline ? 0 : result;
}

int pthread_cond_timedwait(pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex,
                           const struct timespec *restrict deadline) {
  REAL(pthread_cond_timedwait);
  if (!control || !is_valid(deadline)) {
    return real_pthread_cond_timedwait(condition, mutex, deadline);
  }
  clockid_t id = clock_of(deadline);
  int64_t slice = slice_until(id, nanos(deadline));
  struct timespec end = timespec_of(slice ? real_now(id) + slice : 0);
  COUNT(waits);
  return end_of_slice(real_pthread_cond_timedwait(condition, mutex, &end), id, nanos(deadline));
}

int pthread_cond_clockwait(pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex,
                           clockid_t id, const struct timespec *restrict deadline) {
  REAL(pthread_cond_clockwait);
  if (!control || !is_faked(id) || !is_valid(deadline)) {
    return real_pthread_cond_clockwait(condition, mutex, id, deadline);
  }
  int64_t slice = slice_until(id, nanos(deadline));
  struct timespec end = timespec_of(slice ? real_now(id) + slice : 0);
  COUNT(waits);
  return end_of_slice(real_pthread_cond_clockwait(condition, mutex, id, &end), id, nanos(deadline));
}

/* Looping is safe here, because a semaphore keeps a post that arrives between two slices. */
int sem_timedwait(sem_t *restrict semaphore, const struct timespec *restrict deadline) {
  REAL(sem_timedwait);
  if (!control || !is_valid(deadline)) return real_sem_timedwait(semaphore, deadline);
  COUNT(waits);
  for (;;) {
    int64_t slice = slice_until(CLOCK_REALTIME, nanos(deadline));
    struct timespec end = timespec_of(slice ? real_now(CLOCK_REALTIME) + slice : 0);
    int result = real_sem_timedwait(semaphore, &end);
    if (result == 0 || errno != ETIMEDOUT || !slice) return result;
  }
}

/*
 * Repeats `call` until it reports an event or `length` fake ns have passed. `call` should use `left`,
 * in real ns, as its timeout.
 */
#define REPEAT_FOR(length, call)                                                \
  COUNT(waits);                                                                 \
  int64_t end = after(CLOCK_MONOTONIC, length), left;                           \
  int result;                                                                   \
  do {                                                                          \
    left = slice_until(CLOCK_MONOTONIC, end);                                   \
    result = (call);                                                            \
  } while (result == 0 && left > 0);                                            \
  return result

#define MILLIS(nanos) ((int)(((nanos) + 999999) / 1000000))

int poll(struct pollfd *files, nfds_t count, int timeout) {
  REAL(poll);
  if (!control || timeout <= 0) return real_poll(files, count, timeout);
  REPEAT_FOR(timeout * 1000000LL, real_poll(files, count, MILLIS(left)));
}

int ppoll(struct pollfd *files, nfds_t count, const struct timespec *timeout, const sigset_t *mask) {
  REAL(ppoll);
  if (!control || !is_valid(timeout)) return real_ppoll(files, count, timeout, mask);
  REPEAT_FOR(nanos(timeout), real_ppoll(files, count, &(struct timespec){0, left}, mask));
}

int epoll_wait(int epoll, struct epoll_event *events, int most, int timeout) {
  REAL(epoll_wait);
  if (!control || timeout <= 0) return real_epoll_wait(epoll, events, most, timeout);
  REPEAT_FOR(timeout * 1000000LL, real_epoll_wait(epoll, events, most, MILLIS(left)));
}

int epoll_pwait(int epoll, struct epoll_event *events, int most, int timeout, const sigset_t *mask) {
  REAL(epoll_pwait);
  if (!control || timeout <= 0) return real_epoll_pwait(epoll, events, most, timeout, mask);
  REPEAT_FOR(timeout * 1000000LL, real_epoll_pwait(epoll, events, most, MILLIS(left), mask));
}

/* Sleeps in real time, regardless of the fake clocks. */
static int really_sleep(int64_t length) {
  REAL(nanosleep);
  return real_nanosleep(&(struct timespec){length / SECOND, length % SECOND}, NULL);
}

/* Returns 0, or EINTR if a signal interrupted the sleep. */
static int sleep_until(clockid_t id, int64_t end) {
  COUNT(waits);
  for (int64_t slice; (slice = slice_until(id, end)) > 0;) {
    if (really_sleep(slice)) return errno;
  }
  return 0;
}

static int sleep_for(clockid_t id, const struct timespec *length, struct timespec *left) {
  int64_t end = after(id, nanos(length));
  int result = sleep_until(id, end);
  if (result && left) *left = timespec_of(end - fake_now(id));
  return result;
}

int nanosleep(const struct timespec *length, struct timespec *left) {
  if (!control || !is_valid(length)) {
    REAL(nanosleep);
    return real_nanosleep(length, left);
  }
  int result = sleep_for(CLOCK_MONOTONIC, length, left);
  if (!result) return 0;
  errno = result;
  return -1;
}

int usleep(useconds_t micros) {
  struct timespec length = {micros / 1000000, micros % 1000000 * 1000};
  return nanosleep(&length, NULL);
}

int clock_nanosleep(clockid_t id, int flags, const struct timespec *time, struct timespec *left) {
  if (!control || !is_faked(id) || !is_valid(time)) {
    REAL(clock_nanosleep);
    return real_clock_nanosleep(id, flags, time, left);
  }
  if (flags & TIMER_ABSTIME) return sleep_until(id, nanos(time));
  /* A relative sleep must not be affected by changes to the wall clock. */
  return sleep_for(CLOCK_MONOTONIC, time, left);
}

/* ------------------------------------------------------------------ /proc/uptime */

#define UPTIME "/proc/uptime"
#define FILES 65536

/* Marks descriptors that may refer to /proc/uptime. They can be closed and reused, so verify on use. */
static _Atomic unsigned char maybe_uptime[FILES];

/* Reads the path of an open file from /proc/self/fd. Returns its length, or 0. Preserves errno. */
static ssize_t name_of(int fd, char *name, size_t room) {
  char link[32];
  int saved = errno;
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  ssize_t length = readlink(link, name, room - 1);
  errno = saved;
  name[length > 0 ? length : 0] = 0;
  return length > 0 ? length : 0;
}

static int is_uptime(int fd) {
  char name[32];
  if (!control || fd < 0 || fd >= FILES || !maybe_uptime[fd]) return 0;
  name_of(fd, name, sizeof name);
  return maybe_uptime[fd] = !strcmp(name, UPTIME);
}

/* Only this spelling of the path is faked, so that test code can read the real uptime at /proc/./uptime. */
static int opened(int fd, const char *path) {
  if (control && fd >= 0 && fd < FILES) maybe_uptime[fd] = !strcmp(path, UPTIME);
  return fd;
}

/* Generates /proc/uptime with the kernel's resolution of 10 ms. The second number, idle time, is 0. */
static ssize_t uptime_at(off_t offset, void *into, size_t room) {
  char text[64];
  int64_t hundredths = fake_now(CLOCK_BOOTTIME) / 10000000;
  int length = snprintf(text, sizeof text, "%lld.%02lld 0.00\n", (long long)hundredths / 100,
                        (long long)hundredths % 100);
  COUNT(uptime_reads);
  if (offset < 0 || offset >= length) return 0;
  size_t some = (size_t)(length - offset) < room ? (size_t)(length - offset) : room;
  memcpy(into, text + offset, some);
  return some;
}

ssize_t read(int fd, void *into, size_t room) {
  if (is_uptime(fd)) {
    off_t offset = lseek(fd, 0, SEEK_CUR);
    ssize_t some = uptime_at(offset, into, room);
    lseek(fd, offset + some, SEEK_SET);
    return some;
  }
  REAL(read);
  return real_read(fd, into, room);
}

ssize_t pread(int fd, void *into, size_t room, off_t offset) {
  if (is_uptime(fd)) return uptime_at(offset, into, room);
  REAL(pread);
  return real_pread(fd, into, room, offset);
}

ssize_t pread64(int fd, void *into, size_t room, off64_t offset) {
  return pread(fd, into, room, offset);
}

/* The mode argument is passed only with some flags. On these platforms, reading it anyway is harmless. */
#define OPEN(name, parameters, ...)                                             \
  int name parameters {                                                         \
    REAL(name);                                                                 \
    va_list rest;                                                               \
    va_start(rest, flags);                                                      \
    mode_t mode = va_arg(rest, mode_t);                                         \
    va_end(rest);                                                               \
    return opened(real_##name(__VA_ARGS__, mode), path);                        \
  }

OPEN(open, (const char *path, int flags, ...), path, flags)
OPEN(open64, (const char *path, int flags, ...), path, flags)
OPEN(openat, (int at, const char *path, int flags, ...), at, path, flags)
OPEN(openat64, (int at, const char *path, int flags, ...), at, path, flags)

/* ------------------------------------------------------------------ disk */

static int is_below(const char *path) {
  return disk_length && !strncmp(path, disk, disk_length) &&
         (path[disk_length] == '/' || !path[disk_length]);
}

static int is_ours(int fd) {
  char name[PATH_MAX];
  return name_of(fd, name, sizeof name) && is_below(name);
}

/* The values must match FileOperation.java. */
enum operation { WRITE = 1, SYNC, TRUNCATE, RENAME, DELETE };

static int has_trap(enum operation operation) {
  return control && atomic_load(&control->trap_operation) == operation;
}

/* Stalls while the trap applies, or returns the errno that the operation should fail with, or 0. */
static int trap_path(enum operation operation, const char *path) {
  if (!has_trap(operation) || !is_below(path) || !strstr(path + disk_length, control->trap_path)) return 0;
  COUNT(trapped);
  int failure = GET(trap_errno);
  while (!failure && has_trap(operation)) really_sleep(10000000);
  return failure;
}

static int trap_file(enum operation operation, int fd) {
  char name[PATH_MAX];
  return has_trap(operation) && name_of(fd, name, sizeof name) ? trap_path(operation, name) : 0;
}

/* Consumes one of the remaining failures, and returns whether there was one. */
static int take(word *left) {
  int64_t now = atomic_load(left);
  while (now > 0 && !atomic_compare_exchange_weak(left, &now, now - 1)) {
  }
  return now != 0;
}

/* Waits for the fsync delay. It is re-read while waiting, so a shorter delay ends the wait early. */
static void delay_fsync(void) {
  int64_t begin = real_now(CLOCK_MONOTONIC), left = GET(fsync_delay);
  if (left <= 0) return;
  COUNT(fsyncs_delayed);
  for (; left > 0; left = begin + GET(fsync_delay) - real_now(CLOCK_MONOTONIC)) {
    really_sleep(left < 10000000 ? left : 10000000);
  }
}

/* Returns the errno that a sync should fail with, or 0. */
static int sync_fault(int fd) {
  if (!control || !disk_length || !is_ours(fd)) return 0;
  COUNT(fsyncs);
  delay_fsync();
  if (!take(&control->fsync_errors)) return trap_file(SYNC, fd);
  COUNT(fsyncs_failed);
  return GET(fsync_errno);
}

/* Returns the errno that a change of a file's content or length should fail with, or 0. */
static int change_fault(enum operation operation, int fd) {
  if (!control || !GET(write_errors) || !is_ours(fd) || !take(&control->write_errors)) {
    return trap_file(operation, fd);
  }
  COUNT(writes_failed);
  return GET(write_errno);
}

static int write_fault(int fd) { return change_fault(WRITE, fd); }

static int truncate_fault(int fd) { return change_fault(TRUNCATE, fd); }

/* Returns how many bytes a write may transfer. */
static size_t cut(int fd, size_t size) {
  if (!control || !disk_length) return size;
  int64_t most = GET(write_max_bytes);
  if (most <= 0 || size <= (size_t)most || !is_ours(fd)) return size;
  COUNT(writes_cut);
  return most;
}

#define FAIL_IF(fault)                                                          \
  do {                                                                          \
    int failure = (fault);                                                      \
    if (failure) {                                                              \
      errno = failure;                                                          \
      return -1;                                                                \
    }                                                                           \
  } while (0)

#define FAULTY(type, name, fault, parameters, ...)                              \
  type name parameters {                                                        \
    REAL(name);                                                                 \
    FAIL_IF(fault(fd));                                                         \
    return real_##name(__VA_ARGS__);                                            \
  }

FAULTY(int, fsync, sync_fault, (int fd), fd)
FAULTY(int, fdatasync, sync_fault, (int fd), fd)
FAULTY(int, sync_file_range, sync_fault,
       (int fd, off64_t from, off64_t length, unsigned flags), fd, from, length, flags)
FAULTY(ssize_t, write, write_fault, (int fd, const void *bytes, size_t size), fd, bytes,
       cut(fd, size))
FAULTY(ssize_t, pwrite, write_fault, (int fd, const void *bytes, size_t size, off_t at), fd, bytes,
       cut(fd, size), at)
FAULTY(ssize_t, pwrite64, write_fault, (int fd, const void *bytes, size_t size, off64_t at), fd,
       bytes, cut(fd, size), at)
FAULTY(int, ftruncate, truncate_fault, (int fd, off_t length), fd, length)
FAULTY(int, ftruncate64, truncate_fault, (int fd, off64_t length), fd, length)
FAULTY(int, fallocate, write_fault, (int fd, int mode, off_t at, off_t length), fd, mode, at,
       length)
FAULTY(int, fallocate64, write_fault, (int fd, int mode, off64_t at, off64_t length), fd, mode, at,
       length)
FAULTY(ssize_t, sendfile, write_fault, (int fd, int from, off_t *at, size_t size), fd, from, at,
       cut(fd, size))
FAULTY(ssize_t, sendfile64, write_fault, (int fd, int from, off64_t *at, size_t size), fd, from, at,
       cut(fd, size))
/* The JDK copies between files with this call, in Files.copy and FileChannel.transferTo. */
FAULTY(ssize_t, copy_file_range, write_fault,
       (int from, off64_t *from_at, int fd, off64_t *at, size_t size, unsigned flags), from, from_at,
       fd, at, cut(fd, size), flags)

#define TRAPPED(name, operation, parameters, ...)                               \
  int name parameters {                                                         \
    REAL(name);                                                                 \
    FAIL_IF(trap_path(operation, path));                                        \
    return real_##name(__VA_ARGS__);                                            \
  }

/* Only absolute paths are matched. */
TRAPPED(rename, RENAME, (const char *path, const char *to), path, to)
TRAPPED(unlink, DELETE, (const char *path), path)
TRAPPED(rmdir, DELETE, (const char *path), path)

/* A shortened writev writes from the first buffer only. */
ssize_t writev(int fd, const struct iovec *parts, int count) {
  REAL(writev);
  FAIL_IF(write_fault(fd));
  if (count > 0 && parts[0].iov_len) {
    struct iovec first = {parts[0].iov_base, cut(fd, parts[0].iov_len)};
    if (first.iov_len < parts[0].iov_len) return real_writev(fd, &first, 1);
  }
  return real_writev(fd, parts, count);
}

/* These functions return the error code instead of setting errno. */
int posix_fallocate(int fd, off_t at, off_t length) {
  REAL(posix_fallocate);
  int failure = write_fault(fd);
  return failure ? failure : real_posix_fallocate(fd, at, length);
}

int posix_fallocate64(int fd, off64_t at, off64_t length) {
  return posix_fallocate(fd, at, length);
}

/* ------------------------------------------------------------------ free space */

static int is_path_ours(const char *path) {
  char real[PATH_MAX];
  int saved = errno;
  int ours = control && disk_length && GET(free_bytes) >= 0 && realpath(path, real) && is_below(real);
  errno = saved;
  return ours;
}

static int is_file_ours(int fd) {
  return control && disk_length && GET(free_bytes) >= 0 && is_ours(fd);
}

#define SPACE(name, parameter, is, structure, unit)                             \
  int name(parameter, struct structure *space) {                                \
    REAL(name);                                                                 \
    int result = real_##name(where, space);                                     \
    if (result == 0 && is(where)) {                                             \
      COUNT(space_answers);                                                     \
      space->f_bavail = space->f_bfree = (uint64_t)GET(free_bytes) / space->unit; \
    }                                                                           \
    return result;                                                              \
  }

SPACE(statvfs, const char *where, is_path_ours, statvfs, f_frsize)
SPACE(statvfs64, const char *where, is_path_ours, statvfs64, f_frsize)
SPACE(fstatvfs, int where, is_file_ours, statvfs, f_frsize)
SPACE(fstatvfs64, int where, is_file_ours, statvfs64, f_frsize)
SPACE(statfs, const char *where, is_path_ours, statfs, f_bsize)
SPACE(statfs64, const char *where, is_path_ours, statfs64, f_bsize)
SPACE(fstatfs, int where, is_file_ours, statfs, f_bsize)
SPACE(fstatfs64, int where, is_file_ours, statfs64, f_bsize)
