// A threaded daemon that is hard to find and to stop: it has its own session and an empty environment, ignores SIGTERM,
// and forks a worker from a thread other than the main thread. With "main-exits" the main thread exits first, so that
// /proc shows the daemon as a zombie while its other threads run. The foreground process only waits for a signal.
//
// Daemon and worker hold a lock on LOCK. The worker writes "alone" to REPORT, or "overlap" if the lock was taken.
//
// Usage: threads LOCK REPORT main-stays|main-exits
#define _GNU_SOURCE
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/wait.h>
#include <unistd.h>

static const char *report;
static int alone;

static void *work(void *unused) {
  if (fork() == 0) {
    int file = open(report, O_WRONLY | O_CREAT, 0644);
    dprintf(file, "%s\n", alone ? "alone" : "overlap");
  }
  for (;;) pause();
  return unused;
}

static void run_daemon(char **argv) {
  pthread_t thread;
  report = argv[2];
  alone = flock(open(argv[1], O_WRONLY | O_CREAT, 0644), LOCK_EX | LOCK_NB) == 0;
  signal(SIGTERM, SIG_IGN);
  pthread_create(&thread, NULL, work, NULL);
  if (strcmp(argv[3], "main-exits") == 0) pthread_exit(NULL);
  pthread_join(thread, NULL);
}

int main(int argc, char **argv) {
  if (argc == 5) run_daemon(argv);
  if (argc != 4) return 2;
  if (fork() == 0) {
    setsid();
    if (fork() == 0) execle(argv[0], argv[0], argv[1], argv[2], argv[3], "daemon", NULL, (char *[]){NULL});
    _exit(0);
  }
  wait(NULL);
  for (;;) pause();
}
