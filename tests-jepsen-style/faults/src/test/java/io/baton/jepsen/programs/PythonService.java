package io.baton.jepsen.programs;

import io.baton.jepsen.cluster.SupervisorProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** One member's {@code service.py}, and the events that it has recorded. */
final class PythonService {
  private static final String STARTED = "started ";

  private final ProgramTestBase test;
  private final String script;
  private final String events;

  PythonService(ProgramTestBase test, String member) throws IOException {
    this.test = test;
    this.script = test.resource("service.py");
    this.events = member + "-service.log";
  }

  List<String> command() {
    return command(Duration.ZERO, Duration.ZERO);
  }

  /** Returns a command that installs its signal handlers late, or takes long to stop. */
  List<String> command(Duration startTime, Duration stopTime) {
    return List.of(
        "/usr/bin/python3",
        script,
        events,
        Long.toString(startTime.toSeconds()),
        Long.toString(stopTime.toSeconds()));
  }

  List<String> events() throws IOException {
    return test.text(events).lines().toList();
  }

  void await(String event) {
    ProgramTestBase.await("the service records " + event)
        .until(this::events, all -> all.contains(event));
  }

  /** Returns the PID of each start, in the service's own PID namespace. */
  List<Long> starts() throws IOException {
    return events().stream()
        .filter(event -> event.startsWith(STARTED))
        .map(event -> Long.parseLong(event.substring(STARTED.length())))
        .toList();
  }

  /** Returns the process of the latest start. */
  ProcessHandle process(SupervisorProcess member) throws IOException {
    await("serving");
    List<Long> starts = starts();
    return member.descendant(starts.get(starts.size() - 1)).orElseThrow();
  }
}
