// Writes everything that this process has inherited to a file, one fact per line, in ASCII. It leaves out process and
// session IDs, and what standard output and standard error are connected to.
//
// Usage: dump FILE [ARGUMENT...]
#define _GNU_SOURCE
#include <fcntl.h>
#include <limits.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <unistd.h>

#define DESCRIPTORS 1024

static FILE *out;

static void print_bytes(const char *label, const char *text) {
  fprintf(out, "%s ", label);
  for (const unsigned char *byte = (const unsigned char *)text; *byte != '\0'; byte++) {
    fprintf(out, *byte < ' ' || *byte > '~' || *byte == '\\' ? "\\x%02x" : "%c", *byte);
  }
  fputc('\n', out);
}

static void print_link(const char *label, const char *path) {
  char target[PATH_MAX] = "";
  print_bytes(label, readlink(path, target, sizeof target - 1) < 0 ? "unreadable" : target);
}

static void print_descriptors(void) {
  for (int descriptor = 0; descriptor < DESCRIPTORS; descriptor++) {
    int flags = fcntl(descriptor, F_GETFL);
    char label[64], path[64];
    if (flags < 0) continue;
    if (descriptor == 1 || descriptor == 2) {
      fprintf(out, "descriptor %d open\n", descriptor);
      continue;
    }
    snprintf(label, sizeof label, "descriptor %d flags %o", descriptor, flags);
    snprintf(path, sizeof path, "/proc/self/fd/%d", descriptor);
    print_link(label, path);
  }
  char input[256] = "";
  print_bytes("stdin", read(0, input, sizeof input - 1) < 0 ? "unreadable" : input);
}

static void print_signals(void) {
  sigset_t blocked;
  sigprocmask(SIG_BLOCK, NULL, &blocked);
  for (int number = 1; number < NSIG; number++) {
    struct sigaction action;
    if (sigismember(&blocked, number) == 1) fprintf(out, "blocked %d\n", number);
    if (sigaction(number, NULL, &action) == 0 && action.sa_handler == SIG_IGN) fprintf(out, "ignored %d\n", number);
  }
  struct itimerval timer;
  getitimer(ITIMER_REAL, &timer);
  fprintf(out, "alarm %ld\n", (long)timer.it_value.tv_sec);
}

static void print_limits(void) {
  for (int resource = 0; resource < RLIM_NLIMITS; resource++) {
    struct rlimit limit;
    getrlimit(resource, &limit);
    fprintf(out, "limit %s %d soft %lld hard %lld\n", resource == RLIMIT_NOFILE ? "files" : "other", resource,
            (long long)limit.rlim_cur, (long long)limit.rlim_max);
  }
}

static void print_status(void) {
  const char *wanted[] = {"Umask:", "Uid:", "Gid:", "CapInh:", "CapPrm:", "CapEff:", "CapAmb:", "NoNewPrivs:",
                          "Seccomp:", "Cpus_allowed:"};
  char line[4096];
  FILE *status = fopen("/proc/self/status", "r");
  while (fgets(line, sizeof line, status) != NULL) {
    for (size_t i = 0; i < sizeof wanted / sizeof *wanted; i++) {
      if (strncmp(line, wanted[i], strlen(wanted[i])) == 0) fputs(line, out);
    }
  }
  fclose(status);
}

int main(int argc, char **argv, char **environment) {
  char *text, *partial;
  size_t size;
  int subreaper = 0;
  if (argc < 2) return 2;
  out = open_memstream(&text, &size);
  for (int i = 0; i < argc; i++) print_bytes("argument", argv[i]);
  for (char **entry = environment; *entry != NULL; entry++) print_bytes("variable", *entry);
  print_descriptors();
  print_signals();
  print_limits();
  print_status();
  print_link("directory", "/proc/self/cwd");
  prctl(PR_GET_CHILD_SUBREAPER, &subreaper);
  fprintf(out, "nice %d\nscheduler %d\npersonality %d\nsubreaper %d\n", getpriority(PRIO_PROCESS, 0),
          sched_getscheduler(0), personality(0xffffffff), subreaper);
  fclose(out);

  if (asprintf(&partial, "%s.partial", argv[1]) < 0) return 1;
  FILE *file = fopen(partial, "w");
  return file == NULL || fwrite(text, 1, size, file) != size || fclose(file) != 0 || rename(partial, argv[1]) != 0;
}
