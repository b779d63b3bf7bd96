package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.supervised.ContainmentOption;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A command inherits the same under {@code baton run} as without it. The exceptions are Baton's own
 * variables, process and session IDs, and that standard output and standard error are pipes.
 *
 * <p>{@code launch.c} sets up a process and executes {@code dump.c}, once directly and once through
 * Baton. Supplementary groups and the capability bounding set are not compared, because a user
 * namespace changes both.
 */
@Tag(Tier.SOAK)
@Requires(Need.C_COMPILER)
class InheritanceIT extends ProgramTestBase {
  private static final String BATON_VARIABLE = "variable BATON_";

  @ParameterizedTest
  @CsvSource({
    "SUBREAPER, ordinary, ''",
    "SUBREAPER, unusual, ''",
    "SUBREAPER, unusual, C.UTF-8",
    "PID_NAMESPACE, unusual, ''",
    "PID_NAMESPACE, unusual, C.UTF-8"
  })
  void aCommandInheritsTheSameAsWithoutBaton(ContainmentOption level, String profile, String lang)
      throws Exception {
    List<String> launcher = launcher(profile, lang);
    List<String> direct = dumpDirectly(launcher);

    List<String> supervised = dumpSupervised(launcher, level);

    List<String> inherited =
        supervised.stream().filter(line -> !line.startsWith(BATON_VARIABLE)).toList();
    assertThat(differences(direct, inherited)).isEmpty();
    assertThat(inherited.equals(direct)).as("order and repetitions are the same").isTrue();
    assertThat(supervised).contains(BATON_VARIABLE + "MEMBER=m1");
  }

  @Test
  void aVariableWithDotsInItsNameIsPassedOn() throws Exception {
    assertThat(inherited("variable ")).contains("spring.profiles.active=prod");
  }

  @Test
  void aNonAsciiArgumentIsUnchangedWithoutLang() throws Exception {
    assertThat(inherited("argument ")).endsWith("/srv/Gr\\xc3\\xb6\\xc3\\x9fe");
  }

  @Test
  void noSignalIsBlocked() throws Exception {
    assertThat(inherited("blocked ")).isEmpty();
  }

  @Test
  void theSoftLimitOnOpenFilesIsNotRaised() throws Exception {
    assertThat(inherited("limit files ")).singleElement().asString().contains(" soft 1024 ");
  }

  @Test
  void aJmxPortInJavaToolOptionsIsLeftToTheService() throws Exception {
    String options =
        String.join(
            " -Dcom.sun.management.jmxremote.",
            "-Djava.rmi.server.hostname=127.0.0.1",
            "host=127.0.0.1",
            "port=" + FreePorts.one(),
            "authenticate=false",
            "ssl=false");

    member("m1")
        .variable("JAVA_TOOL_OPTIONS", options)
        .start(List.of(ServiceMain.JAVA, "-version"));

    String log =
        await("the service starts or fails")
            .until(
                () -> log("m1"),
                text -> text.contains("Runtime Environment") || text.contains("already in use"));
    assertThat(log)
        .doesNotContain("already in use")
        .containsOnlyOnce("Picked up JAVA_TOOL_OPTIONS");
  }

  /** Returns the facts of one kind about a command that is started as cron would start it. */
  private List<String> inherited(String label) throws Exception {
    return dumpSupervised(launcher("ordinary", ""), ContainmentOption.SUBREAPER).stream()
        .filter(line -> line.startsWith(label))
        .map(line -> line.substring(label.length()))
        .toList();
  }

  private List<String> launcher(String profile, String lang) throws Exception {
    return asUser(List.of(compile("launch"), profile, lang));
  }

  private List<String> dumpCommand() throws Exception {
    return List.of(compile("dump"), file("facts").toString());
  }

  private List<String> dumpDirectly(List<String> launcher) throws Exception {
    List<String> line = new ArrayList<>(launcher);
    line.addAll(dumpCommand());
    host.run(line);
    return takeFacts();
  }

  private List<String> dumpSupervised(List<String> launcher, ContainmentOption level)
      throws Exception {
    // The launcher replaces the environment, and BATON_ENDPOINTS with it.
    String endpoints = "--endpoints=" + String.join(",", testbed.cluster().endpoints());
    SupervisorProcess member =
        member("m1", level).options(endpoints).launchedBy(launcher).start(dumpCommand());
    await("the command has run").until(() -> Files.exists(file("facts")) || !member.isAlive());
    return takeFacts();
  }

  private List<String> takeFacts() throws IOException {
    List<String> facts = Files.readAllLines(file("facts"));
    Files.delete(file("facts"));
    return facts;
  }

  private static List<String> differences(List<String> direct, List<String> supervised) {
    List<String> differences = new ArrayList<>();
    direct.stream()
        .filter(line -> !supervised.contains(line))
        .forEach(line -> differences.add("\nonly without Baton: %.120s".formatted(line)));
    supervised.stream()
        .filter(line -> !direct.contains(line))
        .forEach(line -> differences.add("\nonly under Baton:   %.120s".formatted(line)));
    return differences;
  }
}
