package io.baton.jepsen.kubernetes.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * One run of a container.
 *
 * @param parent the "unshare" process, whose only child is the container's PID 1
 * @param confinement the command prefix that applies the container's root, user and environment
 */
record ContainerProcess(Process parent, List<String> confinement, String startedAt) {
  void terminate() {
    parent.children().forEach(ProcessHandle::destroy);
  }

  /** Kills PID 1, upon which the kernel kills the container's other processes. */
  void kill() {
    parent.children().forEach(ProcessHandle::destroyForcibly);
  }

  /** Returns a builder for another process in the container. */
  ProcessBuilder exec(List<String> command) throws IOException {
    ProcessHandle init =
        parent
            .children()
            .findFirst()
            .orElseThrow(() -> new IOException("the container is not running"));
    List<String> words = new ArrayList<>(List.of("nsenter", "--all", "--target=" + init.pid()));
    words.addAll(confinement);
    words.addAll(command);
    return new ProcessBuilder(words);
  }
}
