package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.operator.ExitCode;
import io.baton.proto.v1.Account;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Release;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Changes accounts and tokens with the CLIs, members and coordinators of earlier releases. */
@Timeout(600)
@Tag(Tier.SOAK)
@Tag(Area.UPGRADES)
@Requires(Need.RELEASES)
@WithTestbed
final class ReleasedAccessClientsIT {
  private static final Path SECOND = Release.V0_2_0.home();
  private static final Path THIRD = Release.V0_3_0.home();

  @Test
  void renewingWithAnEarlierCliChangesNoPermissionsAndAllGroupsStillWorks(Testbed testbed)
      throws Exception {
    SecuredService service = new SecuredService(testbed, ClusterPlan.of(1));
    service.baton("access grant oncall operator --groups web");
    service.baton("access grant shop agent --groups web --members '*' --create-groups");
    List<Account> before = service.access.get().getAccountsList();

    assertThat(service.run(SECOND, "access grant oncall operator --token t", ExitCode.PRECONDITION))
        .contains("remove its limit");
    service.run(
        SECOND,
        "access grant shop agent --groups web --members '*' --token t",
        ExitCode.PRECONDITION);
    service.run(THIRD, "access grant shop agent --groups web --token t", ExitCode.PRECONDITION);

    assertThat(service.access.get().getAccountsList()).isEqualTo(before);
    assertThat(testbed.directory().resolve("t")).doesNotExist();
    service.run(THIRD, "access grant oncall operator --all-groups", ExitCode.OK);
    assertThat(service.access.get().getAccounts(1).getGroupsList()).isEmpty();
  }

  @Test
  void anEarlierMemberKeepsItsRoleWhenTheTokenOfItsStreamExpires(Testbed testbed) throws Exception {
    SecuredService service = new SecuredService(testbed, ClusterPlan.of(1));
    Path token = service.tokenDirectory("web").resolve("token");
    service.baton("access grant web agent --groups web --token web/token");
    service.startActive(THIRD, "host-2", "web");

    assertThat(service.run(THIRD, "access enable", ExitCode.PRECONDITION))
        .contains("--members '*'");
    service.run(THIRD, "access grant web agent --groups web --members '*'", ExitCode.OK);
    service.run(THIRD, "access enable", ExitCode.OK);
    service.access.issueToken("web", Duration.ofSeconds(10), token);

    await()
        .atMost(SecuredService.TIMEOUT)
        .until(() -> service.access.get().getAccounts(1).getOldTokensCount() == 0);
    // Only a member that is connected with a valid token can lose access.
    ChangeAccessRequest revoke = ChangeAccessRequest.newBuilder().setRevoke("web").build();
    await()
        .atMost(SecuredService.TIMEOUT)
        .until(() -> service.access.preview(revoke).getImpact().getMembersCount() == 1);
    service.assertNeverInterrupted();
  }

  @Test
  void thisCliSaysWhatAnEarlierCoordinatorCannotDo(Testbed testbed) throws Exception {
    SecuredService service = new SecuredService(testbed, ClusterPlan.of(1).withHome(THIRD));

    assertThat(service.run("access enable --dry-run", ExitCode.PRECONDITION))
        .contains("0.4.0 or later");
    assertThat(service.run("coordinator remove n1 --dry-run", ExitCode.PRECONDITION))
        .contains("0.4.0 or later");
    assertThat(service.run("access token admin --out t", ExitCode.PRECONDITION))
        .contains("upgrade the coordinators", "--token FILE");
    assertThat(service.access.get().getEnforced()).isFalse();
    assertThat(service.baton("access enable")).contains("do not check", "Access control is on");
  }
}
