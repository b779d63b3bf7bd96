package io.baton.jepsen.trials.coordinator;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialLog;
import io.baton.jepsen.trials.TrialOptions;
import io.baton.jepsen.trials.load.SteadyFleet;
import io.baton.jepsen.trials.load.WriteGapProbe;
import io.baton.proto.v1.HelloRequest;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Enables TLS and authorization on a running cluster, and then rotates the CA. The agents keep
 * working, and are never restarted.
 */
public final class SecurityRolloutTrial implements Experiment {
  private static final String PAGE = "operations/security.md";
  private static final int AGENTS = 200;

  private static final String FOR_ALL =
      "for name in coordinator-n1 coordinator-n2 coordinator-n3 admin crowd; do ";

  @Override
  public int run(TrialOptions options, PrintStream out) throws InterruptedException {
    TrialLog transcript = new TrialLog(out);
    try (LocalCluster cluster = LocalCluster.started(ClusterPlan.of(3))) {
      OperatorShell console = OperatorShell.of(cluster);
      console.type("mkdir crowd; touch crowd/insecure");
      System.setProperty(Credentials.PROPERTY, cluster.directory().resolve("crowd").toString());
      try (SteadyFleet crowd = new SteadyFleet(AGENTS, cluster.endpoints(), transcript)) {
        try (WriteGapProbe writes = new WriteGapProbe(cluster.endpoints(), "plain", transcript)) {
          console.type(
              console.lines(PAGE, "Setting up mTLS").replaceAll("10\\.0\\.0\\.\\d", "127.0.0.1"));
          restartAll(cluster, "accept");
          crowd.judge("TLS is accepted", writes);
        }
        System.setProperty(Credentials.PROPERTY, cluster.directory().resolve("admin").toString());
        secure(cluster, crowd, console.with(Credentials.VARIABLE, "admin"), transcript);
        renew(cluster, crowd, console, transcript);
      }
    }
    return transcript.conclude("secured");
  }

  private static void secure(
      LocalCluster cluster, SteadyFleet crowd, OperatorShell admin, TrialLog transcript)
      throws InterruptedException {
    cluster.reconnect();
    try (WriteGapProbe writes = new WriteGapProbe(cluster.endpoints(), "proven", transcript)) {
      admin.type("baton certs issue crowd");
      restartAll(cluster, "prefer");
      restartAll(cluster, "require");
      admin.type("baton access grant crowd agent --groups 'web-*' --members 'm*'");
      transcript.say("%s", admin.follow(PAGE, "Authorization (RBAC)"));
      admin.follow(PAGE, "Token authentication");
      admin.type("! BATON_CREDENTIALS= baton groups && ! BATON_CREDENTIALS=dashboard baton groups");
      crowd.judge("TLS is required, and authorization is enabled", writes);
      admin.follow(PAGE, "Certificate rotation");
      changeAuthority(cluster, admin);
      crowd.judge("all certificates are from the new CA", writes);
    }
  }

  /** Rotates the CA. Waits after each step until all coordinators have reloaded their files. */
  private static void changeAuthority(LocalCluster cluster, OperatorShell admin)
      throws InterruptedException {
    admin.type(
        "baton certs init --ca next; cp next/ca.crt next.crt; cat baton-ca/ca.crt >>next/ca.crt");
    for (String step :
        List.of(
            "cp next/ca.crt $name",
            "baton certs issue $name --ca next",
            "cp next.crt $name/ca.crt")) {
      long[] before =
          IntStream.range(0, cluster.size()).mapToLong(i -> renewals(cluster, i)).toArray();
      admin.type(FOR_ALL + step + "; done");
      Await.until(
          "all coordinators to reload their credentials",
          TrialCluster.PATIENCE,
          () -> IntStream.range(0, cluster.size()).allMatch(i -> renewals(cluster, i) > before[i]));
    }
  }

  private static long renewals(LocalCluster cluster, int index) {
    try (Stream<String> lines = Files.lines(cluster.log(index), StandardCharsets.ISO_8859_1)) {
      return lines.filter(line -> line.contains("credentials were renewed")).count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Forces new connections, which succeed only if the processes that were not restarted have
   * reloaded their credentials.
   */
  private static void renew(
      LocalCluster cluster, SteadyFleet crowd, OperatorShell console, TrialLog transcript)
      throws InterruptedException {
    cluster.reconnect();
    try (WriteGapProbe writes = new WriteGapProbe(cluster.endpoints(), "renewed", transcript)) {
      console.type(
          "cp next.crt web-1/ca.crt; BATON_CREDENTIALS=web-1 baton groups 2>&1 | grep 'not a client"
              + " certificate from a trusted CA'");
      restartAll(cluster, "require");
      crowd.judge("all connections are new", writes);
    }
  }

  private static void restartAll(LocalCluster cluster, String mode) throws InterruptedException {
    for (int i = 0; i < cluster.size(); i++) {
      int index = i;
      cluster.configure(
          i,
          OperatorShell.tlsFlags(
              cluster.directory().resolve("coordinator-" + cluster.id(i)), mode));
      var unused = cluster.terminate(i);
      cluster.start(i);
      cluster.awaitServing();
      long applied =
          cluster
              .admin(cluster.awaitLeader(TrialCluster.PATIENCE), TrialCluster.PATIENCE)
              .hello(HelloRequest.getDefaultInstance())
              .getRevision();
      Await.until(
          cluster.id(i) + " to catch up",
          TrialCluster.PATIENCE,
          () ->
              cluster
                  .localStatus(index)
                  .filter(status -> status.getRevision() >= applied)
                  .isPresent());
    }
  }
}
