package io.baton.jepsen.release;

import static io.baton.jepsen.release.DebianCluster.path;
import static io.baton.jepsen.release.Failover.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.CommandResult;
import io.baton.jepsen.machine.Machine;
import io.baton.testing.Checkout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** What the manual promises of a {@link Deployment}, as its operator can observe it. */
final class DeploymentChecks {
  private final DebianCluster cluster;
  private final Machine n1;

  DeploymentChecks(DebianCluster cluster) {
    this.cluster = cluster;
    n1 = cluster.nodes.get(0);
  }

  void assertSecured() {
    cluster.on(
        cluster.desk,
        """
        baton certs issue nobody
        mkdir elsewhere; cd elsewhere; baton bundle cluster n1 n2 n3; cp ../admin/ca.crt admin/
        """);
    String request = " baton groups --timeout 2m";
    assertRefused(8, "requires TLS", "BATON_CREDENTIALS= BATON_ENDPOINTS=n1" + request);
    assertRefused(8, "trusted CA", "BATON_CREDENTIALS=elsewhere/admin" + request);
    assertRefused(8, "nobody has no role", "BATON_CREDENTIALS=nobody" + request);
  }

  void assertMistakesAreRefused() {
    assertRefused(5, "is for the host n1", "baton install coordinator-n1.bundle");
    assertRefused(
        5,
        "but this bundle is for coordinator n1 of",
        "scp elsewhere/coordinator-n1.bundle root@n1:; ssh root@n1 baton install coordinator-n1.bundle");
    // The supervisor cannot start, because the coordinator has this port.
    assertRefused(
        1,
        "has not started",
        "ssh root@n3 baton install - --run-option http=0.0.0.0:7001 <jobs.bundle");
    assertRefused(1, "disabled", "ssh root@n3 systemctl is-enabled baton-run@jobs");
  }

  private void assertRefused(int exitCode, String reason, String line) {
    CommandResult result = cluster.desk.tryRun(cluster.command(cluster.desk, line));
    assertThat(result.output()).contains(reason);
    assertThat(result.exitCode()).as(result.output()).isEqualTo(exitCode);
  }

  void assertRenewalRestartsNothing(Deployment deployment) throws InterruptedException {
    Machine n3 = cluster.nodes.get(2);
    cluster.on(n1, "echo '# edited' | tee -a /etc/baton/{baton.yaml,jobs.env}");
    cluster.on(
        cluster.desk, "cp -r admin old-admin; scp -r root@n3:/etc/baton/credentials/mail old-mail");
    List<String> processes = processes();
    Map<String, String> bundles =
        Map.of(
            "n1:7000", "coordinator-n1",
            "n2:7000", "coordinator-n2",
            "n3:7000", "coordinator-n3",
            "n1:7080", "jobs",
            "n2:7080", "jobs");
    List<String> old = bundles.keySet().stream().map(this::certificateAt).toList();

    deployment.renew();

    for (Map.Entry<String, String> each : bundles.entrySet()) {
      String renewed = certificateIn(each.getValue());
      assertThat(renewed).isNotIn(old);
      await(each.getKey() + " to renew", () -> certificateAt(each.getKey()).equals(renewed));
    }
    assertRefused(1, "differ", "cmp {old-,}admin/tls.key");
    assertRefused(8, "revoked", "BATON_CREDENTIALS=old-mail baton groups --timeout 2m");
    assertThat(cluster.on(n3, "cat /etc/baton/credentials/mail/token"))
        .isEqualTo(fileIn("mail", "token"));

    // A renewed CA reaches only the workstation and n2, and then all members reconnect.
    cluster.type(
        cluster.desk,
        """
        baton certs renew --valid 3400d | grep 'Renewed the CA'
        ssh root@n2 baton install - <coordinator-n2.bundle
        for n in n2 n3; do baton coordinator transfer --to $n --timeout 2m; done
        ssh root@n1 baton install - <jobs.bundle
        """);
    assertThat(processes()).isEqualTo(processes);
    assertThat(cluster.startsOn(n1)).hasSize(1);
    assertThat(cluster.on(n1, "tail -qn1 /etc/baton/{baton.yaml,jobs.env}"))
        .isEqualTo("# edited\n# edited");
  }

  /** Returns the main processes of each machine's services. */
  private List<String> processes() {
    String show = "systemctl show -P MainPID baton-server baton-run@{jobs,mail} mail";
    return cluster.nodes.stream().map(node -> cluster.on(node, show)).toList();
  }

  /** Returns the certificate that a server presents in a new handshake. */
  private String certificateAt(String address) {
    return cluster.on(
        cluster.desk,
        "openssl s_client -alpn h2,http/1.1 -connect %s >handshake 2>&1 || :; openssl x509 <handshake"
            .formatted(address));
  }

  private String certificateIn(String bundle) {
    return fileIn(bundle, "tls.crt");
  }

  private String fileIn(String bundle, String name) {
    Path file = path(cluster.desk, "/root/" + bundle + ".bundle");
    return Artifacts.shell(Checkout.root(), "jq -r '.files[\"%s\"]' %s".formatted(name, file));
  }

  void assertOkAndBackedUp() throws InterruptedException {
    List<String> listing = cluster.command(n1, "ls /var/backups/baton/*.backup");
    await("a backup", () -> n1.tryRun(listing).exitCode() == 0);
    cluster.type(n1, "baton snapshot verify /var/backups/baton/*.backup\n");
    List<String> check = cluster.command(cluster.desk, "baton status --check --timeout 2m");
    await(
        "the status OK",
        () -> {
          CommandResult status = cluster.desk.tryRun(check);
          System.out.println(status.output());
          return status.exitCode() == 0;
        });
  }
}
