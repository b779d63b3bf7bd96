package io.baton.jepsen.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Sends signals to processes that a test has started. That takes a few milliseconds. */
public final class Signals {
  private Signals() {}

  /** Sends a signal such as "TERM", and returns whether the process existed. */
  public static boolean send(String signal, long pid) {
    return kill(signal, List.of(pid));
  }

  /** Sends a signal, with one command, to those of the processes that are still alive. */
  public static void send(String signal, Collection<ProcessHandle> processes) {
    List<Long> pids =
        processes.stream().filter(ProcessHandle::isAlive).map(ProcessHandle::pid).toList();
    if (!pids.isEmpty()) {
      kill(signal, pids);
    }
  }

  private static boolean kill(String signal, List<Long> pids) {
    List<String> command = new ArrayList<>(List.of("kill", "-" + signal));
    pids.forEach(pid -> command.add(pid.toString()));
    try {
      Process kill =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
      return kill.onExit().join().exitValue() == 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
