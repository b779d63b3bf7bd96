package io.baton.operator;

import static io.baton.operator.OperatorAssertions.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.security.TlsMode;
import io.baton.coordinator.security.TrustSettings;
import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.authority.Authority;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag(Tier.SLOW)
final class AccessAdminTest {
  private static final Account ADMIN = account("ana", AccessRole.ACCESS_ROLE_ADMIN);
  private static final Account VIEWER = account("bob", AccessRole.ACCESS_ROLE_VIEWER);

  private final Path directory;
  @AutoClose private final InProcessCluster cluster;
  private final AccessAdmin access;

  AccessAdminTest(@TempDir Path directory) throws Exception {
    this.directory = directory;
    Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
    Authority authority = Authority.create(directory.resolve("ca"), tomorrow);
    for (String name : List.of("coordinator-n1", "ana", "bob")) {
      authority.issue(name, List.of("127.0.0.1"), tomorrow, directory.resolve(name));
    }
    Credentials server = Credentials.in(directory.resolve("coordinator-n1"));
    cluster =
        new InProcessCluster(new TrustSettings(server, TlsMode.REQUIRE, List.of("coordinator-*")));
    access = cluster.connect(directory.resolve("ana")).access();
  }

  @Test
  void grantsAndRevokesAccounts() {
    access.grant(ADMIN);
    access.grant(VIEWER);
    assertThat(access.get().getAccountsList()).containsExactly(ADMIN, VIEWER);

    access.revoke("bob");

    assertThat(access.get().getAccountsList()).containsExactly(ADMIN);
    assertFails(ExitCode.NOT_FOUND, "bob", () -> access.revoke("bob"));
    assertFails(
        ExitCode.USAGE,
        "role",
        () -> access.grant(account("eve", AccessRole.ACCESS_ROLE_UNSPECIFIED)));
  }

  @Test
  void enforcementRestrictsOtherClientsUntilItIsTurnedOff() {
    Operator viewer = cluster.connect(directory.resolve("bob"));
    assertFails(ExitCode.PRECONDITION, "lock you out", () -> access.setEnforced(true));
    access.grant(ADMIN);
    access.grant(VIEWER);

    access.setEnforced(true);
    assertThat(access.get().getEnforced()).isTrue();
    assertFails(ExitCode.PERMISSION, "bob", () -> viewer.access().get());
    assertFails(ExitCode.PERMISSION, "bob", () -> viewer.cluster().raiseFeatureLevel());

    access.setEnforced(false);
    assertThat(viewer.access().get().getEnforced()).isFalse();
  }

  private static Account account(String name, AccessRole role) {
    return Account.newBuilder().setName(name).setRole(role).build();
  }
}
