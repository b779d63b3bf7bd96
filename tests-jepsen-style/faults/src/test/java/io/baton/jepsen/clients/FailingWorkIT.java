package io.baton.jepsen.clients;

import static io.baton.jepsen.clients.Languages.tool;

import io.baton.jepsen.machine.Await;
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
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** If the active work of a Python program cannot run on one member, another member does it. */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires(Need.PYTHON_SERVICES)
@WithTestbed
final class FailingWorkIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @BeforeAll
  static void startCluster(Testbed testbed) throws InterruptedException {
    testbed.startCluster(1);
  }

  @Test
  void workThatKeepsRaisingMoves(Testbed testbed) throws InterruptedException {
    assertWorkMoves(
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
    assertWorkMoves(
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

  private static void assertWorkMoves(Testbed testbed, String group, String code)
      throws InterruptedException {
    testbed.createGroup(group, GroupSpec.newBuilder().setTtlMillis(10_000).build());
    String program =
        """
        import asyncio, baton, pathlib, sys, time
        began, broken = pathlib.Path(sys.argv[1]), sys.argv[1].endswith("broken")
        """
            + code;
    for (String member : List.of(group + "-broken", group + "-sound")) {
      Path began = testbed.directory().resolve("began-" + member);
      testbed
          .member(group, member)
          .options("--api", "--restarts=1")
          .variable("PYTHONPATH", Languages.pythonPath())
          .start(List.of(tool("python"), "-c", program, began.toString()));
      Await.until("the work of " + member, TIMEOUT, () -> Files.exists(began));
    }
  }
}
