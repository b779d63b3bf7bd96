package io.baton.jepsen.trials.coordinator;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Await;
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

  private static final String FOR_EACH_NAME =
      "for name in coordinator-n1 coordinator-n2 coordinator-n3 admin crowd; do ";

  @Override
  public int run(TrialOptions options, PrintStream out) throws InterruptedException {
    TrialLog log = new TrialLog(out);
    try (LocalCluster cluster = LocalCluster.started(ClusterPlan.of(3))) {
      OperatorShell shell = OperatorShell.of(cluster);
      shell.run("mkdir crowd; touch crowd/insecure");
      System.setProperty(Credentials.PROPERTY, cluster.directory().resolve("crowd").toString());
      try (SteadyFleet fleet = new SteadyFleet(AGENTS, cluster.endpoints(), log)) {
        try (WriteGapProbe writes = new WriteGapProbe(cluster.endpoints(), "plain", log)) {
          shell.run(
              shell.lines(PAGE, "Setting up mTLS").replaceAll("10\\.0\\.0\\.\\d", "127.0.0.1"));
          restartAll(cluster, "accept");
          fleet.checkRolesUnchanged("TLS is accepted", writes);
        }
        System.setProperty(Credentials.PROPERTY, cluster.directory().resolve("admin").toString());
        secure(cluster, fleet, shell.with(Credentials.VARIABLE, "admin"), log);
        reconnectAll(cluster, fleet, shell, log);
      }
    }
    return log.finish("secured");
  }

  private static void secure(
      LocalCluster cluster, SteadyFleet fleet, OperatorShell admin, TrialLog log)
      throws InterruptedException {
    cluster.reconnect();
    try (WriteGapProbe writes = new WriteGapProbe(cluster.endpoints(), "proven", log)) {
      admin.run("baton certs issue crowd");
      restartAll(cluster, "prefer");
      restartAll(cluster, "require");
      admin.run("baton access grant crowd agent --groups 'web-*' --members 'm*'");
      log.print("%s", admin.runFromManual(PAGE, "Authorization (RBAC)"));
      admin.runFromManual(PAGE, "Token authentication");
      admin.run("! BATON_CREDENTIALS= baton groups && ! BATON_CREDENTIALS=dashboard baton groups");
      fleet.checkRolesUnchanged("TLS is required, and authorization is enabled", writes);
      admin.runFromManual(PAGE, "Certificate rotation");
      rotateCa(cluster, admin);
      fleet.checkRolesUnchanged("all certificates are from the new CA", writes);
    }
  }

  /** Rotates the CA. Waits after each step until all coordinators have reloaded their files. */
  private static void rotateCa(LocalCluster cluster, OperatorShell admin)
      throws InterruptedException {
    admin.run(
        "baton certs init --ca next; cp next/ca.crt next.crt; cat baton-ca/ca.crt >>next/ca.crt");
    for (String step :
        List.of(
            "cp next/ca.crt $name",
            "baton certs issue $name --ca next",
            "cp next.crt $name/ca.crt")) {
      long[] before =
          IntStream.range(0, cluster.size()).mapToLong(i -> countReloads(cluster, i)).toArray();
      admin.run(FOR_EACH_NAME + step + "; done");
      Await.until(
          "all coordinators to reload their credentials",
          TrialCluster.TIMEOUT,
          () ->
              IntStream.range(0, cluster.size())
                  .allMatch(i -> countReloads(cluster, i) > before[i]));
    }
  }

  private static long countReloads(LocalCluster cluster, int index) {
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
  private static void reconnectAll(
      LocalCluster cluster, SteadyFleet fleet, OperatorShell shell, TrialLog log)
      throws InterruptedException {
    cluster.reconnect();
    try (WriteGapProbe writes = new WriteGapProbe(cluster.endpoints(), "renewed", log)) {
      shell.run(
          "cp next.crt web-1/ca.crt; BATON_CREDENTIALS=web-1 baton groups 2>&1 | grep 'not a client"
              + " certificate from a trusted CA'");
      restartAll(cluster, "require");
      fleet.checkRolesUnchanged("all connections are new", writes);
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
              .admin(cluster.awaitLeader(TrialCluster.TIMEOUT), TrialCluster.TIMEOUT)
              .hello(HelloRequest.getDefaultInstance())
              .getRevision();
      Await.until(
          cluster.id(i) + " to catch up",
          TrialCluster.TIMEOUT,
          () ->
              cluster
                  .localStatus(index)
                  .filter(status -> status.getRevision() >= applied)
                  .isPresent());
    }
  }
}
