package io.baton.jepsen.clients;

import static io.baton.jepsen.clients.Languages.tool;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** If the active work of a program cannot run on one member, another member does it. */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires({Need.PYTHON_SERVICES, Need.NODE, Need.GO})
@WithTestbed
final class FailingWorkIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @BeforeAll
  static void startCluster(Testbed testbed) throws InterruptedException {
    testbed.startCluster(1);
  }

  @Test
  void workThatKeepsRaisingMoves(Testbed testbed) throws InterruptedException {
    assertPythonWorkMoves(
        testbed,
        "raises",
        """
        def work(grant):
            began.touch()
            if broken: raise ConnectionError("no database")
            grant.ending.wait()
        baton.while_active(work)
        time.sleep(600)
        """);
  }

  @Test
  void workThatBlocksTheEventLoopMoves(Testbed testbed) throws InterruptedException {
    assertPythonWorkMoves(
        testbed,
        "blocks",
        """
        async def work(grant):
            began.touch()
            if broken: time.sleep(600)
            await asyncio.sleep(600)
        asyncio.run(baton.async_while_active(work, heartbeat=2))
        """);
  }

  @Test
  void nodeWorkMovesIfTheProgramCatchesItsErrorsAndTriesAgain(Testbed testbed)
      throws InterruptedException {
    String program =
        """
        import { writeFileSync } from "node:fs";
        import { once } from "node:events";
        import * as baton from "%s";
        const began = process.argv[1];
        function work({ signal }) {
          writeFileSync(began, "");
          if (began.endsWith("broken")) throw new Error("no database");
          return once(signal, "abort");
        }
        for (;;) await baton.whileActive(work).catch(() => new Promise((go) => setTimeout(go, 500)));
        """
            .formatted(Languages.source("node/baton.mjs"));
    assertWorkMoves(testbed, "node", List.of(tool("node"), "--input-type=module", "-e", program));
  }

  @Test
  void goWorkMovesIfTheProgramIgnoresItsErrorsAndTriesAgain(Testbed testbed)
      throws InterruptedException {
    String program = testbed.directory().resolve("retrying").toString();
    Languages.go("build", "-o", program, "./testdata/retrying");
    assertWorkMoves(testbed, "go", List.of(program));
  }

  @Test
  void aReasonThatReadsLikeAHangLeavesTheMemberALastResort(Testbed testbed)
      throws InterruptedException {
    TestGroup group = testbed.createGroup("reason", GroupSpec.getDefaultInstance());
    SupervisorProcess holder =
        testbed.member("reason", "reason-a").startActive(List.of("sleep", "600"));
    Path began = testbed.directory().resolve("began-reason");
    String program =
        """
        import baton, pathlib, sys, time
        baton.set_ready(False, "stalled: replica is behind")
        baton.while_active(lambda grant: (pathlib.Path(sys.argv[1]).touch(), grant.ending.wait()))
        time.sleep(600)
        """;
    testbed
        .member("reason", "reason-b")
        .options("--api")
        .variable("PYTHONPATH", Languages.pythonPath())
        .start(List.of(tool("python"), "-c", program, began.toString()));
    Await.until(
        "the reason",
        TIMEOUT,
        () -> group.member("reason-b").toString().contains("replica is behind"));

    holder.killNode();

    Await.until("the work of the last resort", TIMEOUT, () -> Files.exists(began));
  }

  private static void assertPythonWorkMoves(Testbed testbed, String group, String code)
      throws InterruptedException {
    String program =
        """
        import asyncio, baton, pathlib, sys, time
        began, broken = pathlib.Path(sys.argv[1]), sys.argv[1].endswith("broken")
        """
            + code;
    assertWorkMoves(testbed, group, List.of(tool("python"), "-c", program));
  }

  /** The program's last argument is the file that its work creates. */
  private static void assertWorkMoves(Testbed testbed, String group, List<String> program)
      throws InterruptedException {
    testbed.createGroup(group, GroupSpec.newBuilder().setTtlMillis(10_000).build());
    for (String member : List.of(group + "-broken", group + "-sound")) {
      Path began = testbed.directory().resolve("began-" + member);
      testbed
          .member(group, member)
          .options("--api")
          .variable("PYTHONPATH", Languages.pythonPath())
          .start(Stream.concat(program.stream(), Stream.of(began.toString())).toList());
      Await.until("the work of " + member, TIMEOUT, () -> Files.exists(began));
    }
  }
}
