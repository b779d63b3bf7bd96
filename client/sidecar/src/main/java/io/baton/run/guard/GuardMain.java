package io.baton.run.guard;

import io.baton.agent.internal.witness.PendingReports;
import io.baton.run.guard.ControlSocket.Frame;
import io.baton.run.os.Descriptor;
import io.baton.run.os.ThisProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/** The entry point of the guard process. Only {@link GuardLauncher} starts it. */
public final class GuardMain {
  /** How long the guard waits at its exit for a slow reader of the command's output. */
  static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(30);

  private GuardMain() {}

  /** Runs the guard. The argument is the file descriptor number of the control socket. */
  public static void main(String[] args) throws IOException, InterruptedException {
    ThisProcess.loadNativeLibrary();
    ControlSocket socket = new ControlSocket(new Descriptor(Integer.parseInt(args[0])));
    Frame first = socket.take();
    if (first == null) {
      return;
    }
    GuardRequest.Configure configuration;
    GuardLog log = new GuardLog();
    ProgramStarter starter;
    GuardLoop loop;
    try {
      configuration = (GuardRequest.Configure) MessageCodec.decodeRequest(first.fields());
      ThisProcess.becomeSubreaper();
      starter = new ProgramStarter(configuration.inheritance(), log);
      loop = new GuardLoop(socket, configuration, starter, log);
    } catch (IOException e) {
      socket.write(
          first.id(),
          MessageCodec.encode(new GuardResponse.Failed(String.valueOf(e.getMessage()))));
      return;
    }
    socket.write(first.id(), MessageCodec.encode(GuardResponse.OK));
    // If the loop throws, this process exits, and the supervisor or the kernel kills the command.
    List<String> reports = loop.run();
    if (!configuration.marker().isEmpty()) {
      writeMarker(Path.of(configuration.marker()));
    }
    if (!reports.isEmpty() && PendingReports.deliver(reports) > 0) {
      log.println(
          "baton: guard: the supervisor has died; no process is left, and the crash is reported");
    }
    log.flush();
    starter.flushOutput(FLUSH_TIMEOUT);
    // A normal exit would wait 300 ms for threads that are in native code.
    Runtime.getRuntime().halt(0);
  }

  /** Tells a crash witness and the next supervisor that all processes are gone. */
  private static void writeMarker(Path marker) {
    try {
      Files.write(marker, new byte[] {'\n'}, StandardOpenOption.APPEND);
    } catch (IOException deletedOrDiskFull) {
      // There is no proof of death, and the TTL applies.
    }
  }
}
