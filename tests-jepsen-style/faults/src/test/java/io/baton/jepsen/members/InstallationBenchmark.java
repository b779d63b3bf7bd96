package io.baton.jepsen.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.supervised.MedianRatio;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Compares short commands from an unpacked tar archive, on which no coordinator has run, with those
 * from the Debian package's layout: a directory prepared by root, behind two symbolic links. The
 * system property {@code turns} sets the repetitions.
 */
@Tag(Tier.BENCHMARK)
@Tag(Area.OPERATIONS)
@Requires(Need.ROOT)
@Isolated
@Timeout(1_200)
@WithTestbed
final class InstallationBenchmark {
  private static final int TURNS = Integer.getInteger("turns", 9);

  private Machine client;
  private String endpoints;

  @BeforeEach
  void install(Testbed testbed) throws InterruptedException {
    Path home = ClusterPlan.of(1).home();
    client = testbed.machine("client");
    client.run(
        """
        %1$s/bin/baton server --prepare
        ln -s %1$s current; ln -s current/bin/baton baton
        mkdir -m 755 unpacked user; chown nobody user
        tar -c -C %1$s bin lib | tar -x --no-same-owner -C unpacked
        """
            .formatted(home));
    testbed.startCluster(1);
    testbed.createGroup("jobs", GroupSpec.getDefaultInstance());
    endpoints = String.join(",", testbed.cluster().endpoints());
  }

  @Test
  void inTheUsersOwnDirectory() throws InterruptedException {
    client.run("chown -R nobody unpacked");

    compareAfterFirstUse("unpacked/archive");
  }

  @Test
  void inADirectoryThatTheUserCannotWrite() throws InterruptedException {
    compareAfterFirstUse("user/.cache/baton");
  }

  private void compareAfterFirstUse(String archives) throws InterruptedException {
    double firstMillis = millis("nobody", "unpacked/bin/baton status");
    Await.value(
        "the class archive",
        Duration.ofMinutes(15),
        Duration.ofSeconds(1),
        () ->
            Optional.of(client.tryRun(List.of("sh", "-c", "ls -d " + archives + "/*.cds")))
                .filter(listing -> listing.exitCode() == 0));
    System.out.printf("The first status took %.0f ms%n", firstMillis);

    List<Double> ratios = new ArrayList<>();
    for (String command : List.of("status", "lock jobs name -- true")) {
      List<Double> unpacked = new ArrayList<>();
      List<Double> packaged = new ArrayList<>();
      for (int turn = 0; turn < TURNS; turn++) {
        unpacked.add(millis("nobody", "unpacked/bin/baton " + command));
        packaged.add(millis("root", "./baton " + command));
      }
      MedianRatio ratio = MedianRatio.of(unpacked, packaged);
      System.out.printf("%s: %.2f times as long: %s%n", command, ratio.ratio(), ratio);
      ratios.add(ratio.ratio());
    }
    assertThat(ratios).allMatch(ratio -> ratio <= 1.1);
  }

  private double millis(String user, String line) {
    List<String> command = new ArrayList<>(List.of("env", "-u", "XDG_CACHE_HOME"));
    command.add("HOME=" + client.directory().resolve("user"));
    command.add("BATON_ENDPOINTS=" + endpoints);
    command.addAll(List.of(line.split(" ")));
    long start = System.nanoTime();
    client.run(Machine.asUser(user, command));
    return (System.nanoTime() - start) / 1e6;
  }
}
