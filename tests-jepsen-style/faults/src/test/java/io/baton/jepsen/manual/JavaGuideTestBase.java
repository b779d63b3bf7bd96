package io.baton.jepsen.manual;

import static io.baton.jepsen.manual.JavaProject.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Readiness;
import io.baton.testing.Page;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;

/**
 * The base of the tests that follow a guide for Java. They share three coordinators and a database.
 * Each test starts with a healthy cluster without groups, so any problem is its own guide's.
 */
@WithTestbed
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class JavaGuideTestBase {
  Testbed testbed;
  OperatorShell shell;
  Postgres database;
  JavaProject project;

  @BeforeAll
  void startServers(Testbed shared) throws InterruptedException {
    testbed = shared;
    testbed.startCluster(3);
    shell = testbed.shell();
    database = Postgres.start(testbed.machine("db"));
  }

  @BeforeEach
  void createProject(TestInfo test) throws IOException, InterruptedException {
    project = new JavaProject(testbed, test.getTestMethod().orElseThrow().getName());
    await("the groups of earlier tests to be deleted")
        .atMost(TIMEOUT)
        .until(() -> testbed.operator().status().getGroupsCount() == 0);
    shell.awaitStatusOk();
  }

  @AfterEach
  void deleteGroups() {
    project.stop();
    testbed
        .operator()
        .status()
        .getGroupsList()
        .forEach(group -> testbed.operator().groups().delete(group.getName()));
  }

  /** Runs shell commands, and gives the CLI enough time for a busy test machine. */
  String run(String lines) throws InterruptedException {
    return shell.run("baton() { command baton \"$@\" --timeout 1m; }\n" + lines);
  }

  /** Returns a page by its path from the guides' directory, without the extension. */
  static Page guide(String name) {
    return Page.of(Page.ROOT.resolve("docs/guides/" + name + ".md"));
  }

  /** Returns the first code block in that language under a guide's heading. */
  static String block(String guide, String heading, String language) {
    return guide(guide).section(heading).blocks(language).get(0);
  }

  /** Replaces a part of a guide's text, and fails if the guide no longer has that part. */
  static String substitute(String text, String part, String replacement) {
    assertThat(text).contains(part);
    return text.replace(part, replacement);
  }

  /** Replaces the manual's example endpoints by those of the cluster. */
  String withEndpoints(String text) {
    String endpoints = String.join(",", testbed.cluster().endpoints());
    return substitute(text, "n1:7000,n2:7000,n3:7000", endpoints);
  }

  /** Waits for both instances first, because some groups are healthy with only one. */
  void awaitStatusOkWithTwoMembers() throws InterruptedException {
    await("two ready members")
        .atMost(TIMEOUT)
        .until(() ->
            testbed.operator().status().getMembersList().stream()
                    .filter(member -> member.getReadiness() == Readiness.READINESS_READY)
                    .count()
                == 2);
    shell.awaitStatusOk();
  }
}
