package io.baton.run.os;

import com.sun.jna.Memory;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;

/**
 * Starts processes with {@code posix_spawn}, each in a new session.
 *
 * <p>{@link ProcessBuilder} is unfit for a supervisor. It re-encodes arguments, passes on the JVM's
 * signal mask, reaps children behind the caller's back, and runs a helper program that a Java
 * upgrade replaces.
 */
public final class Spawner {
  private static final short SETSIGDEF = 0x04;
  private static final short SETSIGMASK = 0x08;
  private static final short SETSID = 0x80;
  private static final int RLIMIT_NOFILE = 7;
  private static final int X_OK = 1;
  private static final int CONCURRENT_OPENS = 16;
  private static final String DEFAULT_PATH = "/bin:/usr/bin";

  /**
   * A buffer size that is larger than any C library needs for its opaque attribute and file action
   * types.
   */
  private static final int OPAQUE_BYTES = 1_024;

  private Spawner() {}

  /**
   * Starts a program and returns its PID. The caller must reap it.
   *
   * @param inheritance the state that the child inherits. A signal is ignored in the child only if
   *     this process ignores it too
   * @throws IOException if the program cannot be found or executed
   */
  public static int spawn(
      List<String> arguments,
      InheritedEnvironment inheritance,
      Descriptor stdout,
      Descriptor stderr)
      throws IOException {
    String path = locate(arguments.get(0), inheritance);
    int[] pid = new int[1];
    try (Memory actions = new Memory(OPAQUE_BYTES);
        Memory attributes = new Memory(OPAQUE_BYTES);
        Memory blocked = Libc.sigset(inheritance.blockedSignals());
        Memory defaults = Libc.sigset(~inheritance.ignoredSignals());
        Memory envp = NativeText.cStrings(inheritance.environment())) {
      Libc.posix_spawnattr_init(attributes);
      Libc.posix_spawnattr_setflags(attributes, (short) (SETSID | SETSIGMASK | SETSIGDEF));
      Libc.posix_spawnattr_setsigmask(attributes, blocked);
      Libc.posix_spawnattr_setsigdefault(attributes, defaults);
      Libc.posix_spawn_file_actions_init(actions);
      redirect(actions, stdout, Descriptor.STDOUT);
      redirect(actions, stderr, Descriptor.STDERR);
      closeAllBut(actions, inheritance.descriptors());

      int error = spawn(pid, path, arguments, actions, attributes, envp);
      if (error == Libc.ENOEXEC) {
        // As execvp does: a script without a #! line is run by the shell.
        List<String> script = new ArrayList<>(List.of("/bin/sh", path));
        script.addAll(arguments.subList(1, arguments.size()));
        error = spawn(pid, "/bin/sh", script, actions, attributes, envp);
      }
      Libc.posix_spawn_file_actions_destroy(actions);
      Libc.posix_spawnattr_destroy(attributes);
      if (error != 0) {
        throw new IOException("cannot execute " + path + ": " + Libc.strerror(error));
      }
    }
    return pid[0];
  }

  /**
   * Runs the action with the soft limit on open files raised to the hard one. No process starts in
   * that time, because it would inherit the limit.
   */
  static synchronized void withMostOpenFiles(Runnable action) {
    long[] limits = new long[2];
    Libc.prlimit(0, RLIMIT_NOFILE, null, limits);
    boolean raised =
        limits[1] > limits[0]
            && Libc.prlimit(0, RLIMIT_NOFILE, new long[] {limits[1], limits[1]}, null) == 0;
    try {
      action.run();
    } finally {
      if (raised) {
        Libc.prlimit(0, RLIMIT_NOFILE, limits, null);
      }
    }
  }

  private static synchronized int spawn(
      int[] pid,
      String path,
      List<String> arguments,
      Memory actions,
      Memory attributes,
      Memory envp) {
    try (Memory argv = NativeText.cStrings(arguments)) {
      return Libc.posix_spawn(pid, NativeText.cString(path), actions, attributes, argv, envp);
    }
  }

  private static void redirect(Memory actions, Descriptor from, Descriptor to) {
    if (from.number() != to.number()) {
      Libc.posix_spawn_file_actions_adddup2(actions, from.number(), to.number());
    }
  }

  /**
   * Arranges for the child to close all other descriptors. This is needed because the JVM opens
   * most of its descriptors without close-on-exec.
   */
  private static void closeAllBut(Memory actions, List<Integer> kept) {
    BitSet open = new BitSet();
    for (String name : Objects.requireNonNull(new File("/proc/self/fd").list())) {
      open.set(Integer.parseInt(name));
    }
    // A file that another thread opens before the start gets one of the lowest free numbers.
    for (int i = 0; i < CONCURRENT_OPENS; i++) {
      open.set(open.nextClearBit(0));
    }
    for (int fd = open.nextSetBit(0); fd >= 0; fd = open.nextSetBit(fd + 1)) {
      if (fd > Descriptor.STDERR.number() && !kept.contains(fd)) {
        Libc.posix_spawn_file_actions_addclose(actions, fd);
      }
    }
  }

  /**
   * Returns the executable file that a shell with this environment would run for the name.
   *
   * @throws IOException if there is none
   */
  public static String locate(String program, InheritedEnvironment inheritance) throws IOException {
    if (program.contains("/")) {
      Libc.check("cannot execute " + program, Libc.access(NativeText.cString(program), X_OK));
      return program;
    }
    for (String directory : inheritance.variable("PATH").orElse(DEFAULT_PATH).split(":", -1)) {
      String path = (directory.isEmpty() ? "." : directory) + "/" + program;
      if (Libc.access(NativeText.cString(path), X_OK) == 0 && !new File(path).isDirectory()) {
        return path;
      }
    }
    throw new IOException("cannot execute " + program + ": not found in PATH");
  }
}
