package io.baton.jepsen.trials.doctor;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.doctor.DoctorRunner.Expected;
import io.baton.tls.Credentials;
import java.util.List;

/** Injects certificate and role faults into a cluster that requires TLS. */
final class CertificateFaults {
  private final LocalCluster cluster;
  private final DoctorRunner doctor;
  private final OperatorShell admin;

  private CertificateFaults(LocalCluster cluster, DoctorRunner doctor) {
    this.cluster = cluster;
    this.doctor = doctor;
    this.admin = OperatorShell.of(cluster).with(Credentials.VARIABLE, "admin");
  }

  static void run(DoctorRunner doctor) throws InterruptedException {
    try (LocalCluster cluster = LocalCluster.prepared(ClusterPlan.of(3))) {
      CertificateFaults faults = new CertificateFaults(cluster, doctor);
      doctor.runSeries(
          cluster,
          () -> {
            faults.bootstrap();
            faults.coordinatorFaults();
            faults.cliFaults();
            faults.roleFaults();
          });
    }
  }

  private void bootstrap() throws InterruptedException {
    admin.run("baton certs init; baton certs issue admin");
    for (int i = 0; i < cluster.size(); i++) {
      String name = "coordinator-" + cluster.id(i);
      issue(name + " --host 127.0.0.1");
      cluster.configure(i, OperatorShell.tlsFlags(cluster.directory().resolve(name), "require"));
    }
    System.setProperty(Credentials.PROPERTY, cluster.directory().resolve("admin").toString());
    cluster.reconnect();
    cluster.start(0);
    cluster.start(1);
    doctor.expectFindings(
        "the bootstrap waits for n3",
        admin,
        4,
        new Expected("coordinator-starting", cluster.apiAddress(0), "what it is waiting for"),
        new Expected("coordinator-starting", cluster.apiAddress(1), "what it is waiting for"),
        new Expected(
            "api-unreachable", cluster.apiAddress(2), "check that the coordinator is running"),
        new Expected("peer-unreachable", "n3", "check that it is running"));
    cluster.start(2);
    cluster.awaitServing();
    doctor.expectHealthy("a healthy cluster with TLS", admin);
  }

  /**
   * Injects faults into a follower's certificate. Connections that coordinators established earlier
   * keep working.
   */
  private void coordinatorFaults() throws InterruptedException {
    String id = cluster.id((cluster.awaitLeader(TrialCluster.TIMEOUT) + 1) % cluster.size());
    String name = "coordinator-" + id;
    String renewal = "baton certs issue " + name;
    issue(name + " --valid 1d");
    doctor.expectFindings(
        "a certificate expires tomorrow",
        admin,
        10,
        new Expected("certificate-ending", name, renewal));
    issue(name + " --valid 10s");
    doctor.expectFindings(
        "a coordinator's certificate has expired",
        admin,
        10,
        new Expected("certificate-expired", name, renewal));
    issue(name + " --host elsewhere.example");
    doctor.expectFindings(
        "a certificate is for another host",
        admin,
        10,
        new Expected("certificate-host", id, renewal + " --host elsewhere.example,127.0.0.1"));
    issue(name + " --host 127.0.0.1");
  }

  private void cliFaults() throws InterruptedException {
    Expected refused = new Expected("credentials-refused", "", Credentials.VARIABLE);
    doctor.expectFindings("the CLI has no credentials", shellAs(""), 8, refused);
    issue("late --valid 1s");
    doctor.expectFindings(
        "the CLI's certificate has expired",
        shellAs("late"),
        8,
        new Expected("certificate-expired", "late", "baton certs issue late"),
        refused);
    admin.run("baton certs init --ca other; baton certs issue stranger --ca other");
    doctor.expectFindings(
        "the CLI trusts another CA",
        shellAs("stranger").with("BATON_ENDPOINTS", cluster.apiAddress(0)),
        3,
        new Expected("certificate-untrusted", cluster.apiAddress(0), "ca.crt"));
  }

  private void roleFaults() throws InterruptedException {
    issue("web-1");
    issue("monitor");
    for (String change :
        List.of(
            "grant admin admin",
            "grant web-1 agent --groups web",
            "grant monitor viewer",
            "enable")) {
      admin.run("baton access " + change + " --timeout 1m");
    }
    doctor.expectFindings(
        "the CLI has only the agent role",
        shellAs("web-1"),
        8,
        new Expected("role-missing", "", "viewer"));
    doctor.expectHealthy("the viewer role is sufficient", shellAs("monitor"));
  }

  private void issue(String arguments) throws InterruptedException {
    admin.run("baton certs issue " + arguments);
  }

  private OperatorShell shellAs(String name) {
    return admin.with(Credentials.VARIABLE, name);
  }
}
