package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.rpc.codec.AgentMessageCodec;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.Account;
import io.baton.proto.v1.Acquire;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.JobAction;
import io.baton.proto.v1.JobRequest;
import io.baton.proto.v1.Join;
import io.baton.proto.v1.Open;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.grpc.ManagedChannel;
import io.grpc.stub.BlockingClientCall;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the quotas of an account that may have one session, one lock claim and one run record. */
@Tag(Tier.GATE)
@Tag(Area.COORDINATORS)
final class AccountQuotasTest extends SecuredApiFixture {
  private final ApiServer limited;
  private final long session;
  private final long joinRevision;

  AccountQuotasTest(@TempDir Path directory) throws Exception {
    super(directory);
    limited =
        start(new ClientLimits(100, 100, 100, 100, 100, 100, new ClientLimits.PerAccount(1, 1, 1)));
    limited.ready(true);
    grant("mail-*", Account.Role.AGENT, List.of("mail"), "");
    apply(new AgentCommand.OpenSession("a", "web-*", false));
    session = api.state.revision();
    Join.Builder join =
        Join.newBuilder()
            .setJoinId(1)
            .setGroup("web")
            .setMember("web-1")
            .setIncarnation("i")
            .setReadiness(Readiness.READINESS_SYNCING);
    apply(
        ((FromAgent.Join) AgentMessageCodec.decode(AgentMessage.newBuilder().setJoin(join).build()))
            .command(session));
    joinRevision = session + 1;
  }

  @AfterEach
  void stopServer() {
    channels.forEach(ManagedChannel::shutdownNow);
    limited.close();
  }

  @Test
  void anAccountAtItsSessionQuotaDoesNotAffectOthers() throws Exception {
    assertRejected("RESOURCE_EXHAUSTED", "limits.sessions-per-account", () -> open("web-2", 0));

    open("mail-1", 0);

    assertThat(api.opened).extracting(each -> each.account()).containsExactly("mail-*");
  }

  @Test
  void aLockCountsUntilItsMinimumHoldTimeHasPassed() throws Exception {
    apply(new LockCommand.Acquire(session, "web", joinRevision, 1, "first", 1, 60_000, false, 0));
    apply(new LockCommand.Release(session, "web", 1, 60_000));

    assertThat(refusedField(acquire(2, "second"))).isEqualTo("limits.locks-per-account");
  }

  @Test
  void aRunRecordOverTheQuotaIsRejected() throws Exception {
    JobRequest job =
        JobRequest.newBuilder().setAction(JobAction.JOB_ACTION_SKIP).setDueMillis(1).build();
    var first = new LockCommand.Acquire(session, "web", joinRevision, 1, "first", 1, 0, false, 0);
    apply(TestCommands.requestJob(first, JobCommand.Action.SKIP, 1, 1, null));

    assertThat(refusedField(acquire(2, "second").setJob(job))).isEqualTo("limits.jobs-per-account");
  }

  private Acquire.Builder acquire(long number, String name) {
    return Acquire.newBuilder()
        .setGroup("web")
        .setJoinRevision(joinRevision)
        .setNumber(number)
        .setName(name);
  }

  private String refusedField(Acquire.Builder request) throws Exception {
    var call = open("web-1", session);
    call.write(AgentMessage.newBuilder().setAcquire(request).build());
    return call.read().getClaim().getRefused().getField();
  }

  private BlockingClientCall<AgentMessage, CoordinatorMessage> open(String name, long id)
      throws Exception {
    var call =
        SessionServiceGrpc.newBlockingV2Stub(channel(issue(name, tomorrow), limited)).session();
    Open.Builder open =
        Open.newBuilder()
            .setProtocolMin(1)
            .setProtocolMax(1)
            .setAgentId("a")
            .setStreamNumber(1)
            .setSession(id)
            .setClusterId("c-1");
    call.write(AgentMessage.newBuilder().setOpen(open).build());
    assertThat(call.read().hasWelcome()).isTrue();
    return call;
  }
}
