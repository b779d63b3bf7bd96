// Executes a command with a fully specified inheritance, including bytes that Java cannot pass on.
//
// Usage: launch ordinary|unusual LANG COMMAND...     (an empty LANG leaves the variable unset)
#define _GNU_SOURCE
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#define LARGE_VALUE_BYTES 100000
#define GROESSE "Gr\xc3\xb6\xc3\x9f" "e"

struct list {
  char *items[128];
  int size;
};

static struct list arguments, environment;

static void check(int result, const char *what) {
  if (result < 0) {
    perror(what);
    exit(1);
  }
}

static void add(struct list *list, char *item) { list->items[list->size++] = item; }

static void add_variable(const char *name, const char *value) {
  char *entry;
  if (value != NULL && value[0] != '\0') {
    check(asprintf(&entry, "%s=%s", name, value), "asprintf");
    add(&environment, entry);
  }
}

static void set_soft_limit(int resource, rlim_t value) {
  struct rlimit limit;
  check(getrlimit(resource, &limit), "getrlimit");
  limit.rlim_cur = value < limit.rlim_max ? value : limit.rlim_max;
  check(setrlimit(resource, &limit), "setrlimit");
}

static void open_as(int descriptor, const char *path, int flags) {
  int opened = open(path, flags, 0644);
  check(opened, path);
  check(dup2(opened, descriptor), "dup2");
  if (opened != descriptor) close(opened);
}

// Sets up the environment that cron or a minimal container gives a program.
static void be_ordinary(const char *lang) {
  sigset_t none;
  sigemptyset(&none);
  check(sigprocmask(SIG_SETMASK, &none, NULL), "sigprocmask");
  for (int number = 1; number < NSIG; number++) signal(number, SIG_DFL);
  set_soft_limit(RLIMIT_NOFILE, 1024);
  open_as(0, "/dev/null", O_RDONLY);
  add_variable("PATH", getenv("PATH"));
  add_variable("JAVA_HOME", getenv("JAVA_HOME"));
  add_variable("LANG", lang);
  add(&environment, "spring.profiles.active=prod");
  add(&arguments, "/srv/" GROESSE);
}

static void add_unusual_arguments(void) {
  char *all[] = {"", "two  words", "\xff\xfe\x80", "line\nbreak\n", "@input", "@@input", "*",
                 "$HOME", "'\"\\", "--", "--help", "-o", "run", ""};
  for (size_t i = 0; i < sizeof all / sizeof *all; i++) add(&arguments, all[i]);
}

static void add_unusual_variables(void) {
  char *all[] = {"EMPTY=", "with-dash=1", "9lives=1", GROESSE "=" GROESSE, "BYTES=\xff\xfe\x80",
                 "LINES_OF_TEXT=a\nb\n", "EQUALS=a=b", "TWICE=1", "TWICE=2", "NO_EQUALS_SIGN",
                 // A shell sets or changes these.
                 "PWD=/nowhere", "OLDPWD=/nowhere", "SHLVL=7", "IFS=:", "_=/nothing", "OPTIND=5",
                 // The launcher uses these names for its own variables.
                 "home=/service", "java=service", "opts=service", "version=service",
                 // A JVM reads or changes these.
                 "JAVA_TOOL_OPTIONS=-Dservice=1", "JDK_JAVA_OPTIONS=-Dservice=2",
                 "_JAVA_OPTIONS=-Dservice=3", "CLASSPATH=/service", "LD_LIBRARY_PATH=/service"};
  for (size_t i = 0; i < sizeof all / sizeof *all; i++) add(&environment, all[i]);
  static char large[LARGE_VALUE_BYTES + 1];
  memset(large, 'x', LARGE_VALUE_BYTES);
  add_variable("LARGE_1", large);
  add_variable("LARGE_2", large);
  add_variable("LARGE_3", large);
}

static void be_unusual(void) {
  add_unusual_arguments();
  add_unusual_variables();

  sigset_t blocked;
  sigemptyset(&blocked);
  sigaddset(&blocked, SIGALRM);
  sigaddset(&blocked, SIGRTMIN + 3);
  check(sigprocmask(SIG_SETMASK, &blocked, NULL), "sigprocmask");
  signal(SIGHUP, SIG_IGN);
  signal(SIGPIPE, SIG_IGN);
  signal(SIGTTOU, SIG_IGN);

  set_soft_limit(RLIMIT_NOFILE, 777);
  set_soft_limit(RLIMIT_CORE, 4096);
  set_soft_limit(RLIMIT_STACK, 4 << 20);
  umask(027);
  check(setpriority(PRIO_PROCESS, 0, getpriority(PRIO_PROCESS, 0) + 1), "setpriority");

  mkdir(GROESSE, 0755);
  check(chdir(GROESSE), "chdir");
  FILE *input = fopen("input", "w");
  check(input == NULL ? -1 : fputs("text on standard input\n", input), "input");
  check(fclose(input), "input");
  open_as(0, "input", O_RDONLY);
  open_as(3, "input", O_RDONLY);
  open_as(7, "appended", O_WRONLY | O_CREAT | O_APPEND);
}

int main(int argc, char **argv) {
  if (argc < 4) return 2;
  for (int i = 3; i < argc; i++) add(&arguments, argv[i]);
  be_ordinary(argv[2]);
  if (strcmp(argv[1], "unusual") == 0) be_unusual();
  check(execve(arguments.items[0], arguments.items, environment.items), arguments.items[0]);
}
