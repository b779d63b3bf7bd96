package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.testbed.Member;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * Runs {@code api_workers.py} under {@code baton run --api}. A test gives it workers, as lines of
 * Python, and judges by the events that they record. Every test fails if work overlaps.
 */
@Requires(Need.PYTHON)
abstract class ApiTestBase extends ProgramTestBase {
  @BeforeEach
  void createEvents() {
    host.run("touch events; chmod 666 events");
  }

  @AfterEach
  void noWorkHasOverlapped() throws IOException {
    assertThat(text("events")).doesNotContain("OVERLAP", "FAILED");
  }

  /** Starts a member, and waits until its server has started. */
  SupervisorProcess start(Member member) throws Exception {
    int starts = starts(member.id());
    SupervisorProcess process =
        member.options("--api").startReady(List.of("/usr/bin/python3", resource("api_workers.py")));
    awaitStarts(member.id(), starts + 1);
    return process;
  }

  /** Starts the group's first member, and waits until it is active. */
  SupervisorProcess startActive(Member member) throws Exception {
    SupervisorProcess process = start(member);
    group().awaitActive(member.id());
    return process;
  }

  /** Makes a member's server fork a worker that runs the code. */
  void worker(String member, String name, String code) throws IOException {
    Files.move(host.write("next", code), file(member + "." + name + ".py"));
  }

  /** Like {@link #worker}, and waits for the worker's first event with this beginning. */
  String worker(String member, String name, String code, String event) throws IOException {
    worker(member, name, code);
    return awaitEvent(name, event);
  }

  /** Returns the events of a worker, or of a member's server. */
  List<String> events(String name) throws IOException {
    return text("events")
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .map(line -> line.substring(name.length() + 1))
        .toList();
  }

  List<String> events(String name, String beginning) throws IOException {
    return events(name).stream().filter(event -> event.startsWith(beginning)).toList();
  }

  /** Waits for the first event with this beginning, and returns the rest of it. */
  String awaitEvent(String name, String beginning) {
    return awaitEvent(name, beginning, 1);
  }

  String awaitEvent(String name, String beginning, int number) {
    return await(name + ": " + beginning + " #" + number)
        .failFast(() -> text("events").contains("FAILED"))
        .until(() -> events(name, beginning), all -> all.size() >= number)
        .get(number - 1)
        .substring(beginning.length())
        .strip();
  }

  int starts(String member) throws IOException {
    return events(member, "started").size();
  }

  /** Waits until the member's server has started this often, and returns the socket's path. */
  String awaitStarts(String member, int number) {
    return awaitEvent(member, "started", number);
  }

  /** Ends the workers' {@code await_file}. */
  void proceed(String name) throws IOException {
    Files.createFile(file(name));
  }

  ProcessHandle process(SupervisorProcess member, String worker) {
    return member.descendant(Long.parseLong(awaitEvent(worker, "pid"))).orElseThrow();
  }

  /** Asserts that the server has never been restarted, and still works. */
  void assertServerSurvived(String member) throws IOException {
    String probe = "probe" + text("events").length();
    worker(member, probe, "", "done");
    assertThat(starts(member)).as("starts of the server").isEqualTo(1);
  }
}
