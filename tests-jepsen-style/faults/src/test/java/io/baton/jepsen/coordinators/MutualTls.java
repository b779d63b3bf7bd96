package io.baton.jepsen.coordinators;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import io.baton.tls.Credentials;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sets up mutual TLS for a cluster that is prepared but not started. */
public final class MutualTls {
  private MutualTls() {}

  /** Issues a certificate for each coordinator, and the certificate "admin" for this process. */
  public static void require(Testbed testbed, String... sharedHosts) throws InterruptedException {
    LocalCluster cluster = testbed.cluster();
    testbed.shell().run("baton certs init; baton certs issue admin");
    for (int i = 0; i < cluster.size(); i++) {
      String name = "coordinator-" + cluster.id(i);
      testbed
          .shell()
          .run(
              "baton certs issue "
                  + name
                  + " --host "
                  + testbed.machine(cluster.id(i)).address()
                  + Stream.of(sharedHosts)
                      .map(host -> " --host " + host)
                      .collect(Collectors.joining()));
      cluster.configure(i, OperatorShell.tlsFlags(testbed.directory().resolve(name), "require"));
    }
    authenticateAs(testbed, "admin");
  }

  /**
   * Issues a certificate with which any member may join any group of the running cluster.
   *
   * @return its directory, which is "member" in the test bed's
   */
  public static Path admitMembers(Testbed testbed) throws InterruptedException {
    testbed.shell().run("baton certs issue member");
    admit(testbed, "member");
    return testbed.directory().resolve("member");
  }

  /** Lets the name be any member of any group. */
  public static void admit(Testbed testbed, String name) {
    Account.Builder account =
        Account.newBuilder().setName(name).setRole(AccessRole.ACCESS_ROLE_AGENT);
    testbed.operator().access().grant(account.addGroups("*").setMembers("*").build());
  }

  /** Makes this process's new clients use that directory's credentials, until the test ends. */
  static void authenticateAs(Testbed testbed, String name) {
    System.setProperty(Credentials.PROPERTY, testbed.directory().resolve(name).toString());
    testbed.closeAfterwards((AutoCloseable) () -> System.clearProperty(Credentials.PROPERTY));
    testbed.cluster().reconnect();
  }
}
