package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.baton.internal.v1.PeerGrpc;
import io.baton.internal.v1.RelayFrame;
import io.baton.internal.v1.RelayGrpc;
import io.baton.internal.v1.RelayOpen;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.BackupServiceGrpc;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.HelloRequest;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.baton.tls.authority.Authority;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares calls through a follower with direct ones, in a cluster with mTLS and access control.
 */
@Timeout(900)
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@WithTestbed
final class RelayIT {
  private static final int LEADER = 0;
  private static final int FOLLOWER = 1;
  private static final List<String> GROUPS = List.of("web", "billing");
  private static final List<String> CALLERS =
      List.of(
          "anonymous",
          "stranger",
          "agent",
          "viewer",
          "web-operator",
          "token",
          "admin",
          "coordinator-n3");

  private final Testbed testbed;
  private final LocalCluster cluster;
  private final Map<String, Channel> channels = new HashMap<>();

  RelayIT(Testbed testbed) throws Exception {
    this.testbed = testbed;
    // The leader must not change on a busy machine.
    SecuredService service =
        new SecuredService(
            testbed, ClusterPlan.of(3).withFlags("--timing.election-timeout=3s..6s"));
    cluster = service.cluster;
    Authority ca = Authority.in(testbed.directory().resolve("baton-ca"));
    for (String name : List.of("stranger", "agent", "viewer", "web-operator")) {
      ca.issue(
          name,
          List.of(),
          Instant.now().plus(Duration.ofDays(365)),
          testbed.directory().resolve(name));
    }
    service.tokenDirectory("anonymous");
    service.tokenDirectory("token");
    service.access.grant(account("agent", AccessRole.ACCESS_ROLE_AGENT).addGroups("web").build());
    service.access.grant(account("viewer", AccessRole.ACCESS_ROLE_VIEWER).build());
    service.access.grant(
        account("web-operator", AccessRole.ACCESS_ROLE_OPERATOR).addGroups("web").build());
    service.baton("access grant token operator --token token/token");
    Coordinators.makeLeader(testbed, cluster.id(LEADER));
  }

  @Test
  void aRelayChangesNothingAboutWhoMayDoWhat() throws Exception {
    createGroups();
    theAuditLogAndTheHistoryNameTheCaller();
    onlyACoordinatorCanAssertAnIdentity();
    for (MethodDescriptor<?, ?> method : AnyCall.methods()) {
      createGroups();
      CALLERS.forEach(
          caller -> GROUPS.forEach(group -> compare(caller, AnyCall.about(method, group))));
    }
    AnyCall transfer = AnyCall.about(AdminServiceGrpc.getTransferLeadershipMethod(), "n3");
    assertThat(transfer.on(api("admin", FOLLOWER)).status()).isEqualTo("OK");
    AnyCall list = AnyCall.about(AdminServiceGrpc.getListGroupsMethod(), "");
    for (int follower : List.of(FOLLOWER, LEADER)) {
      await()
          .atMost(Coordinators.TIMEOUT)
          .until(() -> list.on(api("viewer", follower)).status().equals("OK"));
    }
  }

  private void compare(String caller, AnyCall call) {
    AnyCall.Result indirect = call.on(api(caller, FOLLOWER));
    AnyCall.Result direct = call.on(api(caller, LEADER));
    String label = caller + " calls " + call.method().getBareMethodName();
    System.out.println(
        label + (indirect.relayed() ? ", relayed: " : ", local: ") + indirect.status());
    assertThat(direct.relayed()).as(label).isFalse();
    assertThat(indirect.status())
        .as(label)
        .isEqualTo(direct.status())
        .doesNotStartWith("UNAVAILABLE");
    assertThat(groupsIn(indirect)).as(label).isEqualTo(groupsIn(direct));
  }

  /** Responses differ in their times, but must reveal the same groups. */
  private static List<String> groupsIn(AnyCall.Result result) {
    return GROUPS.stream().filter(group -> result.response().contains('"' + group + '"')).toList();
  }

  private void theAuditLogAndTheHistoryNameTheCaller() {
    AnyCall backup = AnyCall.about(BackupServiceGrpc.getSaveBackupMethod(), "");
    for (String caller : List.of("viewer", "token", "admin")) {
      assertThat(backup.on(api(caller, FOLLOWER)).relayed()).isTrue();
    }
    await()
        .atMost(Coordinators.TIMEOUT)
        .untilAsserted(() ->
            assertThat(cluster.log(LEADER))
                .content()
                .contains("refused who=\"viewer (certificate)\"", "refused who=\"token (token)\"")
                .containsPattern(
                    "allowed who=\"admin .certificate.\" from=\\S+ what=\"save a backup"));

    AnyCall create = AnyCall.about(AdminServiceGrpc.getCreateGroupMethod(), "claimed");
    CreateGroupRequest claim =
        ((CreateGroupRequest) create.request())
            .toBuilder().setActor(Actor.newBuilder().setName("someone")).build();
    assertThat(new AnyCall(create.method(), claim).on(api("admin", FOLLOWER)).status())
        .isEqualTo("OK");
    assertThat(
            AnyCall.about(AdminServiceGrpc.getListEventsMethod(), "claimed")
                .on(api("viewer", FOLLOWER))
                .response())
        .contains("admin (certificate) as someone")
        .doesNotContain("coordinator-");
  }

  private void onlyACoordinatorCanAssertAnIdentity() throws Exception {
    String raft = cluster.raftAddress(LEADER);
    AnyCall asStranger = tunnel("stranger", AdminServiceGrpc.getListGroupsMethod());
    assertThat(asStranger.on(connect("coordinator-n3", raft)).response())
        .contains("stranger has no role");
    for (String caller : List.of("anonymous", "token", "viewer", "admin")) {
      assertThat(asStranger.on(connect(caller, raft)).response()).as(caller).isEmpty();
      assertThat(asStranger.on(api(caller, LEADER)).status()).startsWith("UNIMPLEMENTED");
    }
    assertThat(
            tunnel("coordinator-n3", PeerGrpc.getDescribeMethod())
                .on(connect("coordinator-n3", raft))
                .status())
        .startsWith("UNIMPLEMENTED");
    assertThat(AnyCall.about(PeerGrpc.getDescribeMethod(), "").on(api("admin", FOLLOWER)).status())
        .contains("not a coordinator");
  }

  private AnyCall tunnel(String asserted, MethodDescriptor<?, ?> method) throws Exception {
    byte[] certificate = credentials(asserted).keys().chain().get(0).getEncoded();
    RelayOpen.Builder open =
        RelayOpen.newBuilder()
            .setMethod(method.getFullMethodName())
            .setTls(true)
            .addCertificates(ByteString.copyFrom(certificate));
    return new AnyCall(RelayGrpc.getTunnelMethod(), RelayFrame.newBuilder().setOpen(open).build());
  }

  /** Creates those that are missing, and waits for the follower, which serves some calls itself. */
  private void createGroups() throws InterruptedException {
    GROUPS.forEach(group ->
        AnyCall.about(AdminServiceGrpc.getCreateGroupMethod(), group).on(api("admin", LEADER)));
    long revision = revision(LEADER);
    Await.until(
        "the follower to catch up", Coordinators.TIMEOUT, () -> revision(FOLLOWER) >= revision);
  }

  private long revision(int index) {
    return cluster
        .admin(index, Coordinators.TIMEOUT)
        .hello(HelloRequest.getDefaultInstance())
        .getRevision();
  }

  private Channel api(String caller, int index) {
    return channels.computeIfAbsent(
        caller + index, key -> connect(caller, cluster.harnessAddress(index)));
  }

  private Channel connect(String caller, String address) {
    ManagedChannel channel =
        new Dialer(credentials(caller)).open(NettyChannelBuilder.forTarget(address));
    testbed.closeAfterwards((AutoCloseable) channel::shutdownNow);
    return channel;
  }

  private Credentials credentials(String name) {
    return Credentials.in(testbed.directory().resolve(name));
  }

  private static Account.Builder account(String name, AccessRole role) {
    return Account.newBuilder().setName(name).setRole(role);
  }
}
