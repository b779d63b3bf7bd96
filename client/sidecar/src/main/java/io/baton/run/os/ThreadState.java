package io.baton.run.os;

import java.util.List;
import java.util.Optional;

/**
 * What a thread is doing, according to {@code /proc}. No file that needs the process's memory is
 * read, because such a read can block for as long as the process does.
 *
 * @param id the thread's ID, which for the main thread is the PID
 * @param state the kernel's letter, such as S for sleeping
 * @param switches how often the thread has left a CPU; it stays the same during one wait
 * @param systemCall empty if the thread is in none, or if the kernel does not tell this user
 * @param kernelFunction where the thread waits; empty if that is unknown
 */
public record ThreadState(
    int pid,
    int id,
    String name,
    char state,
    long switches,
    String systemCall,
    String kernelFunction) {

  /** Reads all threads of a process, the main thread first. A process that is gone has none. */
  public static List<ThreadState> allOf(int pid) {
    return ProcessDetails.threads(pid).stream().flatMap(id -> of(pid, id).stream()).toList();
  }

  /** Reads one thread; empty if it is gone. */
  public static Optional<ThreadState> of(int pid, int id) {
    String directory = "task/" + id + "/";
    return withoutCall(pid, id)
        .map(thread ->
            thread.withCall(
                ProcessInfo.read(pid, directory + "syscall"),
                ProcessInfo.read(pid, directory + "wchan")));
  }

  /** Like {@link #of}, but reads only one file, and leaves the call and the function empty. */
  public static Optional<ThreadState> withoutCall(int pid, int id) {
    String status = "\n" + ProcessInfo.read(pid, "task/" + id + "/status");
    String state = field(status, "State");
    if (state.isEmpty()) {
      return Optional.empty();
    }
    long switches =
        Long.parseLong("0" + field(status, "voluntary_ctxt_switches"))
            + Long.parseLong("0" + field(status, "nonvoluntary_ctxt_switches"));
    String name = field(status, "Name").replaceAll("[^ -~]", "?");
    return Optional.of(new ThreadState(pid, id, name, state.charAt(0), switches, "", ""));
  }

  /** Returns a field of a file such as {@code status}, given a newline and then its text. */
  public static String field(String status, String name) {
    int start = status.indexOf("\n" + name + ":");
    int end = status.indexOf('\n', start + 1);
    return start < 0 || end < 0 ? "" : status.substring(start + name.length() + 2, end).strip();
  }

  private ThreadState withCall(String call, String function) {
    return new ThreadState(
        pid,
        id,
        name,
        state,
        switches,
        SystemCalls.name(call, System.getProperty("os.arch", "")),
        function.equals("0") ? "" : function.strip());
  }

  /** Returns whether a signal such as SIGSTOP, or a debugger, has stopped the thread. */
  public boolean isStopped() {
    return state == 'T' || state == 't';
  }

  /** Returns whether the thread is in a wait that no signal ends, as for a disk. */
  public boolean isUninterruptible() {
    return state == 'D';
  }

  /** Returns a phrase such as "waits in recvfrom (unix_stream_data_wait)". */
  public String activity() {
    String function = kernelFunction.isEmpty() ? "" : " (" + kernelFunction + ")";
    String call = systemCall.isEmpty() ? "" : " in " + systemCall;
    return switch (state) {
      case 'R' -> "is running";
      case 'T' -> "is stopped by a signal" + call;
      case 't' -> "is stopped by a debugger" + call;
      case 'D' -> "waits uninterruptibly" + call + function;
      case 'Z', 'X' -> "has exited";
      default -> "waits" + call + function;
    };
  }
}
