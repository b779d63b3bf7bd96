package io.baton.run.os;

import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Changes process-wide settings of this JVM, and reaps and signals its direct children. */
public final class ThisProcess {
  /** The PID of this process in its own PID namespace. */
  public static final int PID = (int) ProcessHandle.current().pid();

  private static final int PR_SET_CHILD_SUBREAPER = 36;
  private static final int WNOHANG = 1;
  private static final int WALL = 0x40000000;
  private static final int SIG_IGN = 1;

  private ThisProcess() {}

  /**
   * Loads JNA's native library from the distribution. Call this before any JNA type is used,
   * because JNA would otherwise unpack the library into a writable directory.
   */
  public static void loadNativeLibrary() {
    var _ = Libc.errno();
  }

  /**
   * Makes the kernel re-parent orphaned descendants to this process instead of to init. A process
   * can then leave the tree only by exiting, whatever it does to its session or environment.
   */
  public static void becomeSubreaper() throws IOException {
    NativeLong zero = new NativeLong(0);
    Libc.check("prctl", Libc.prctl(PR_SET_CHILD_SUBREAPER, new NativeLong(1), zero, zero, zero));
    // If SIGCHLD was ignored, the kernel would reap children and free their PIDs unnoticed.
    Libc.signal(Signal.CHLD.number(), null);
  }

  /** Returns the effective user id. */
  public static int uid() {
    return Libc.geteuid();
  }

  /** Returns how many files this process may have open. */
  public static int openFileLimit() {
    return Libc.getdtablesize();
  }

  /** Ignores the signal. Processes that are started later can inherit that. */
  public static void ignore(Signal signal) {
    Libc.signal(signal.number(), Pointer.createConstant(SIG_IGN));
  }

  /** Makes the signal terminate this process in native code, whatever state the JVM is in. */
  public static void exitOn(Signal signal) {
    Libc.signal(signal.number(), Libc.function("_exit"));
  }

  /**
   * Reaps every child that has terminated.
   *
   * @return whether a child is left. For a subreaper, false proves that no descendant is left.
   */
  public static boolean reapChildren(BiConsumer<Integer, ExitStatus> onExit) {
    int[] status = new int[1];
    int pid;
    while ((pid = Libc.waitpid(-1, status, WNOHANG | WALL)) > 0) {
      onExit.accept(pid, new ExitStatus(status[0]));
    }
    return pid == 0;
  }

  /** Reaps the child if it has terminated, and returns its status; empty if it is still there. */
  public static Optional<ExitStatus> reap(int child) {
    int[] status = {Signal.KILL.number()}; // The default, if waitpid finds no such child.
    return Libc.waitpid(child, status, WNOHANG | WALL) == 0
        ? Optional.empty()
        : Optional.of(new ExitStatus(status[0]));
  }

  /** Signals a child that has not been reaped, so that its PID cannot belong to another process. */
  public static void signalChild(int child, Signal signal) {
    Libc.kill(child, signal.number());
  }

  /** Signals the process group that an unreaped child leads, if there is one. */
  public static void signalChildGroup(int child, Signal signal) {
    Libc.kill(-child, signal.number());
  }

  /** Kills every other process of the PID namespace whose first process this is. */
  public static void killNamespace() {
    if (PID != 1) {
      throw new IllegalStateException("not the first process of a PID namespace");
    }
    Libc.kill(-1, Signal.KILL.number());
  }
}
