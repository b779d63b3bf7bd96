package io.baton.jepsen.bench;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.machine.TemporaryDirectories;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Manages three server processes and the directory that holds their files. */
public final class ServerProcesses implements AutoCloseable {
  public static final int COUNT = 3;

  private final String name;
  private final Path directory;
  private final IntFunction<List<String>> command;
  private final ChildProcess[] processes = new ChildProcess[COUNT];

  /**
   * Creates the set without starting any process.
   *
   * @param command returns the command line for a server number; called at each start
   */
  public ServerProcesses(String name, Path directory, IntFunction<List<String>> command) {
    this.name = name;
    this.directory = directory;
    this.command = command;
  }

  /** Returns the path of the {@code java} executable that runs this program. */
  public static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  public void start() {
    for (int i = 0; i < COUNT; i++) {
      if (!isRunning(i)) {
        Path log = directory.resolve(name + "-" + i + ".log");
        processes[i] =
            ChildProcess.start(
                name + "-" + i,
                new ProcessBuilder(command.apply(i))
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())));
      }
    }
  }

  private boolean isRunning(int i) {
    return processes[i] != null && processes[i].isAlive();
  }

  public void kill(int i) {
    processes[i].kill9();
  }

  public ProcessSuspension freeze(int i) {
    return processes[i].freeze();
  }

  public void kill() {
    List<ChildProcess> running = new ArrayList<>();
    IntStream.range(0, COUNT).filter(this::isRunning).forEach(i -> running.add(processes[i]));
    running.forEach(ChildProcess::kill9);
  }

  public List<Long> pids() {
    return IntStream.range(0, COUNT)
        .filter(this::isRunning)
        .mapToObj(i -> processes[i].process().pid())
        .toList();
  }

  @Override
  public void close() {
    kill();
    TemporaryDirectories.delete(directory);
  }
}
