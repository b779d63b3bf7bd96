package io.baton.jepsen.fuzz;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.Account;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.tls.Credentials;
import io.baton.tls.Tokens;
import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Starts a single coordinator that requires TLS and has access control enabled. The cluster's
 * directory gets a subdirectory with credentials for each kind of client.
 */
final class SecuredCluster {
  /**
   * The operator's token. It is constant so that a seed always produces the same mutations of it.
   */
  static final String TOKEN = "baton_0123456789abcdefghijklmnopqrstuvwxyzABCDEFG";

  private SecuredCluster() {}

  static void start(LocalCluster cluster)
      throws IOException, GeneralSecurityException, InterruptedException {
    writeCredentials(cluster.directory());
    Path own = cluster.directory().resolve("coordinator");
    cluster.configure(0, OperatorShell.tlsFlags(own, "require"));
    System.setProperty(Credentials.PROPERTY, own.toString());
    try {
      cluster.reconnect();
    } finally {
      System.clearProperty(Credentials.PROPERTY);
    }
    cluster.startAll();
    cluster.awaitServing();
    Account.Builder member =
        Account.newBuilder()
            .setName("n1")
            .setRole(AccessRole.ACCESS_ROLE_AGENT)
            .addGroups("*")
            .setMembers("*");
    Account.Builder operator =
        Account.newBuilder()
            .setName("operator")
            .setRole(AccessRole.ACCESS_ROLE_OPERATOR)
            .setTokenHash(Tokens.hash(TOKEN));
    change(cluster, ChangeAccessRequest.newBuilder().setGrant(member));
    change(cluster, ChangeAccessRequest.newBuilder().setGrant(operator));
  }

  /**
   * Writes the credentials of all clients. The foreign certificate has a coordinator's name, but is
   * issued by another CA.
   */
  private static void writeCredentials(Path directory)
      throws IOException, GeneralSecurityException {
    Instant until = Instant.now().plus(Duration.ofDays(30));
    List<String> hosts = List.of("127.0.0.1");
    Authority own = Authority.create(directory.resolve("ca"), until);
    own.issue("coordinator-n1", hosts, until, directory.resolve("coordinator"));
    own.issue("n1", hosts, until, directory.resolve("member"));
    own.issue("stranger", hosts, until, directory.resolve("role-less"));
    Authority.create(directory.resolve("other-ca"), until)
        .issue("coordinator-n1", hosts, until, directory.resolve("foreign"));
    String trusted = Files.readString(directory.resolve("ca/ca.crt"));
    for (String client : List.of("anonymous", "foreign", "token")) {
      Files.writeString(
          Files.createDirectories(directory.resolve(client)).resolve("ca.crt"), trusted);
    }
    Files.writeString(directory.resolve("token/token"), TOKEN);
  }

  private static void change(LocalCluster cluster, ChangeAccessRequest.Builder change) {
    var _ =
        AccessServiceGrpc.newBlockingStub(cluster.channel(0))
            .withDeadlineAfter(FuzzCampaign.TIMEOUT)
            .changeAccess(change.setId(PortFuzz.newRequestId(cluster)).build());
  }
}
