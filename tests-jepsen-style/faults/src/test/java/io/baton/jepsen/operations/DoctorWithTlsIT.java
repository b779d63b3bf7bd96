package io.baton.jepsen.operations;

import static io.baton.jepsen.operations.Doctor.finding;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.operations.Doctor.Finding;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Injects certificate and role faults into a cluster that requires TLS. See {@link DoctorIT}. */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Isolated
@WithTestbed
final class DoctorWithTlsIT {
  private LocalCluster cluster;
  private OperatorShell admin;
  private Doctor doctor;

  @BeforeEach
  void issueCertificates(Testbed testbed) throws InterruptedException {
    cluster = testbed.prepareCluster(ClusterPlan.of(3));
    admin = testbed.shell().with(Credentials.VARIABLE, "admin");
    doctor = new Doctor(admin);
    admin.run("baton certs init; baton certs issue admin");
    for (int i = 0; i < cluster.size(); i++) {
      String name = "coordinator-" + cluster.id(i);
      issue(name + " --host 127.0.0.1");
      cluster.configure(i, OperatorShell.tlsFlags(cluster.directory().resolve(name), "require"));
    }
    System.setProperty(Credentials.PROPERTY, cluster.directory().resolve("admin").toString());
    cluster.reconnect();
  }

  @Test
  void diagnosesEachFault() throws InterruptedException {
    unfinishedBootstrap();
    invalidCertificatesOfAFollower();
    invalidCredentialsOfTheCli();
    missingRole();
  }

  private void unfinishedBootstrap() throws InterruptedException {
    cluster.start(0);
    cluster.start(1);
    doctor.expect(
        4,
        finding("coordinator-starting", cluster.apiAddress(0), "what it is waiting for"),
        finding("coordinator-starting", cluster.apiAddress(1), "what it is waiting for"),
        finding("api-unreachable", cluster.apiAddress(2), "check that the coordinator is running"),
        finding("peer-unreachable", "n3", "check that it is running"));
    cluster.start(2);
    cluster.awaitServing();
    doctor.expect(0);
  }

  /** The connections that the coordinators have already established keep working. */
  private void invalidCertificatesOfAFollower() throws InterruptedException {
    String id = cluster.id((cluster.awaitLeader(Doctor.TIMEOUT) + 1) % cluster.size());
    String name = "coordinator-" + id;
    String renewal = "baton certs renew " + name;
    issue(name + " --valid 1d");
    doctor.expect(10, finding("certificate-ending", name, renewal));
    issue(name + " --valid 10s");
    doctor.expect(10, finding("certificate-expired", name, renewal));
    issue(name + " --host elsewhere.example");
    doctor.expect(
        10,
        finding(
            "tls-failed", id, "baton certs issue " + name + " --host elsewhere.example,127.0.0.1"));
    issue(name + " --host 127.0.0.1");
  }

  private void invalidCredentialsOfTheCli() throws InterruptedException {
    Finding refused = finding("credentials-refused", "", Credentials.VARIABLE);
    as("").expect(8, refused);
    issue("late --valid 1s");
    as("late").expect(8, finding("certificate-expired", "late", "baton certs renew late"), refused);
    admin.run("baton certs init --ca other; baton certs issue stranger --ca other");
    as("stranger")
        .with("BATON_ENDPOINTS", cluster.apiAddress(0))
        .expect(3, finding("tls-failed", cluster.apiAddress(0), "ca.crt"));
  }

  private void missingRole() throws InterruptedException {
    issue("web-1");
    issue("monitor");
    for (String change : List.of("grant web-1 agent --groups web", "grant monitor viewer")) {
      admin.run("baton access " + change + " --timeout 1m");
    }
    as("web-1").expect(8, finding("credentials-refused", "", "viewer"));
    as("monitor").expect(0);
  }

  private void issue(String arguments) throws InterruptedException {
    admin.run("baton certs issue " + arguments);
  }

  private Doctor as(String account) {
    return doctor.with(Credentials.VARIABLE, account);
  }
}
