package io.baton.jepsen.operations.conditions;

import static io.baton.jepsen.operations.conditions.Condition.condition;
import static io.baton.jepsen.operations.conditions.Level.DOWN;
import static io.baton.jepsen.operations.conditions.Level.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/** The conditions in which members are lost, or cannot do their work. */
final class MemberConditions {
  private static final Duration SHORT_TTL = Duration.ofSeconds(12);
  private static final Duration LONG_TTL = Duration.ofSeconds(30);
  private static final String WORKS = "#!/bin/sh\nexec sleep 3600\n";

  /** Runs for as long as the file "broken" does not exist, and for six seconds otherwise. */
  private static final String CRASHES_IF_BROKEN =
      "until [ -e ../broken ]; do sleep 1; done; echo no database >&2; exit 3";

  private MemberConditions() {}

  static List<Condition> all() {
    return List.of(
        condition("no standby")
            .given(scene -> scene.service("cart", 2))
            .when(scene -> scene.stop("cart-2"))
            .shows(WARNING, "no-standby", "cart has no standby")
            .advises("start another member of cart", scene -> scene.start("cart-3")),
        condition("unfilled slots")
            .given(scene -> scene.service("edge", 3, "mode: n-active", "slots: 2"))
            .when(scene -> scene.stop("edge-3", "edge-2"))
            .shows(WARNING, "slots-unfilled", "edge", "only 1 of 2 slots")
            .advises("start another member of edge", scene -> scene.start("edge-2", "edge-3")),
        condition("an unhealthy member")
            .given(scene -> scene.service("search", 3))
            .when(scene -> scene.member("search-2").group().unhealthy("the index is corrupt"))
            .shows(WARNING, "member-unhealthy", "search-2", "the index is corrupt")
            .advises("fix the cause", scene -> scene.member("search-2").group().ready()),
        condition("all members lost")
            .given(MemberConditions::startMail)
            .when(MemberConditions::killMail)
            .shows(DOWN, "no-active", "mail has no active member", "mail-1", "SESSION_EXPIRED")
            .and(scene ->
                assertThat(scene.page.look().timeline())
                    .anyMatch(line -> line.matches(".* mail .*mail-1.*ongoing.*")))
            .advises("start a member of mail", MemberConditions::startMail),
        condition("a crash loop")
            .given(scene -> {
              scene.supervise("feed-1", LONG_TTL, "sh", "-c", CRASHES_IF_BROKEN);
              scene.supervise("feed-2", LONG_TTL, "sh", "-c", CRASHES_IF_BROKEN);
            })
            .when(scene -> Files.createFile(scene.cluster.path("broken")))
            .shows(WARNING, "crash-loop", "feed", "keeps failing")
            .overall(DOWN, DOWN.exitCode)
            .advises("fix the cause", scene -> Files.delete(scene.cluster.path("broken"))),
        condition("a standby whose program is missing")
            .given(scene -> {
              for (String id : List.of("chat-1", "chat-2")) {
                installProgram(scene, id);
                scene.supervise(id, LONG_TTL, "./server");
                scene.group("chat").awaitActive("chat-1");
              }
            })
            .when(scene -> scene.machine("chat-2").run("rm server"))
            .shows(WARNING, "member-unhealthy", "chat-2", "cannot execute ./server")
            .advises("fix the cause", scene -> installProgram(scene, "chat-2")),
        condition("a standby whose interpreter is missing")
            .given(scene -> {
              for (String id : List.of("cms-1", "cms-2")) {
                scene
                    .machine(id)
                    .run(
                        "ln -s /bin/sh python; printf '#!%s/python\\nexec sleep 3600\\n' $PWD >app; chmod +x app");
                scene.supervise(id, LONG_TTL, "./app");
                scene.group("cms").awaitActive("cms-1");
              }
            })
            .when(scene -> scene.machine("cms-2").run("rm python"))
            .shows(WARNING, "member-unhealthy", "cms-2", "the interpreter of ./app")
            .advises("fix the cause", scene -> scene.machine("cms-2").run("ln -s /bin/sh python")),
        condition("a standby that cannot start")
            .given(scene -> scene.service("pay", 2))
            .when(scene -> {
              scene.member("pay-2").failsToStart = true;
              scene.group("pay").switchoverTo("pay-2");
            })
            .shows(WARNING, "cannot-start", "pay-2", "cannot start", "the port is in use")
            .advises(
                "restart the member",
                scene -> {
                  scene.stop("pay-2");
                  scene.start("pay-2");
                }));
  }

  private static void startMail(Scene scene) throws InterruptedException {
    for (String id : List.of("mail-1", "mail-2")) {
      scene.supervise(id, SHORT_TTL, "sleep", "3600");
      scene.group("mail").awaitActive("mail-1");
    }
  }

  private static void killMail(Scene scene) {
    scene.machine("mail-2").killAll();
    scene.machine("mail-1").killAll();
  }

  private static void installProgram(Scene scene, String machine) {
    scene.machine(machine).write("server", WORKS);
    scene.machine(machine).run("chmod +x server");
  }
}
