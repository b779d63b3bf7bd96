package io.baton.jepsen.recorded;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.inprocess.TimelessCoordinator;
import io.baton.proto.v1.Ack;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.Assignment;
import io.baton.proto.v1.CompleteSet;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.CoordinatorMessage.MessageCase;
import io.baton.proto.v1.Coverage;
import io.baton.proto.v1.JoinAnswer;
import io.baton.proto.v1.Lapse;
import io.baton.proto.v1.Order;
import io.baton.proto.v1.Report;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.proto.v1.SlotEpoch;
import io.baton.proto.v1.Welcome;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Replays one recorded agent stream: sends the messages that the agent sent, and expects the
 * messages that it received.
 *
 * <p>Assignments are level-triggered. Before the replay sends a message that depends on an
 * assignment, the coordinator must have sent the last assignment that the recorded agent had
 * received. Any other assignments may arrive in between. The expected assignment need not be
 * current any more, because the agent's later messages may have changed it.
 */
final class AgentReplay implements StreamObserver<CoordinatorMessage> {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /**
   * The number of polls per coordinator tick. Renewals wait for a tick, and this ratio keeps the
   * coordinator's clock from running ahead of real time.
   */
  private static final int LOOKS_A_TICK = 10;

  private final List<CoordinatorMessage> told = new CopyOnWriteArrayList<>();
  private final TimelessCoordinator coordinator;
  private final Renumbering numbers;
  private final StreamObserver<AgentMessage> out;
  private @Nullable Assignment awaited;
  private int read;
  private int looks;
  private int ordersRead;

  AgentReplay(TimelessCoordinator coordinator, Renumbering numbers) {
    this.coordinator = coordinator;
    this.numbers = numbers;
    this.out = SessionServiceGrpc.newStub(coordinator.channel()).session(this);
  }

  // ------------------------------------------------------------------ sending recorded messages

  void say(AgentMessage then) throws InterruptedException {
    if (then.hasReport() || then.hasLeave() || then.hasClose()) {
      awaitOrders();
    }
    AgentMessage.Builder now = then.toBuilder();
    if (then.hasLeave()) {
      now.getLeaveBuilder().setJoinRevision(numbers.of(then.getLeave().getJoinRevision()));
    } else if (then.hasReport()) {
      now.setReport(report(then.getReport()));
    }
    out.onNext(now.build());
  }

  private Report report(Report then) {
    Report.Builder now = then.toBuilder().setJoinRevision(numbers.of(then.getJoinRevision()));
    now.getStartedBuilderList().forEach(this::renumber);
    now.getStoppedBuilderList().forEach(this::renumber);
    for (Lapse.Builder lapse : now.getLapsedBuilderList()) {
      lapse.setEpoch(numbers.of(lapse.getEpoch()));
    }
    return now.build();
  }

  private void renumber(SlotEpoch.Builder grant) {
    grant.setEpoch(numbers.of(grant.getEpoch()));
  }

  // ------------------------------------------------------------------ expecting recorded responses

  /**
   * Waits for the equivalent of a recorded coordinator message. Only the last of several
   * assignments matters, and it precedes any response from the same round. Group views and leader
   * hints may arrive at any time, and are ignored.
   */
  void expect(CoordinatorMessage then) throws InterruptedException {
    MessageCase kind = then.getMessageCase();
    if (kind == MessageCase.ASSIGNMENT) {
      awaited = then.getAssignment();
    } else if (kind != MessageCase.GROUP_VIEW && kind != MessageCase.LEADER_HINT) {
      awaitOrders();
      CoordinatorMessage now = nextAnswer(kind);
      if (!fits(then, now)) {
        throw new AssertionError("received\n" + now + "but the recorded agent received\n" + then);
      }
    }
  }

  private CoordinatorMessage nextAnswer(MessageCase kind) throws InterruptedException {
    return Await.value(
        kind.toString(),
        PATIENCE,
        () -> {
          if (kind == MessageCase.ACK && ++looks % LOOKS_A_TICK == 0) {
            coordinator.passTick();
          }
          return answer();
        });
  }

  private Optional<CoordinatorMessage> answer() {
    while (read < told.size()) {
      CoordinatorMessage next = told.get(read++);
      switch (next.getMessageCase()) {
        case WELCOME, COMPLETE_SET, JOIN_ANSWER, ACK, SESSION_GONE -> {
          return Optional.of(next);
        }
        default -> {}
      }
    }
    return Optional.empty();
  }

  /**
   * Blocks until the coordinator has sent the last assignment that the recorded agent had received.
   */
  void awaitOrders() throws InterruptedException {
    Assignment then = awaited;
    if (then != null) {
      Await.until("an assignment that matches " + then, PATIENCE, () -> wasTold(then));
      awaited = null;
    }
  }

  private boolean wasTold(Assignment then) {
    for (int i = ordersRead; i < told.size(); i++) {
      if (told.get(i).hasAssignment() && fits(then, told.get(i).getAssignment())) {
        ordersRead = i;
        return true;
      }
    }
    return false;
  }

  // ------------------------------------------------------------------ comparing the fields that
  // old agents read

  private boolean fits(CoordinatorMessage then, CoordinatorMessage now) {
    if (then.getMessageCase() != now.getMessageCase()) {
      return false;
    }
    return switch (then.getMessageCase()) {
      case WELCOME -> fits(then.getWelcome(), now.getWelcome());
      case COMPLETE_SET -> fits(then.getCompleteSet(), now.getCompleteSet());
      case JOIN_ANSWER -> fits(then.getJoinAnswer(), now.getJoinAnswer());
      case ACK -> fits(then.getAck(), now.getAck());
      case SESSION_GONE -> then.getSessionGone().getCause() == now.getSessionGone().getCause();
      default ->
          throw new IllegalArgumentException("unexpected message type: " + then.getMessageCase());
    };
  }

  private boolean fits(Welcome then, Welcome now) {
    return then.getProtocol() == now.getProtocol()
        && then.getDriftPermille() == now.getDriftPermille()
        && then.getDefaultTtlMillis() == now.getDefaultTtlMillis()
        && numbers.fits(then.getSession(), now.getSession());
  }

  private boolean fits(CompleteSet then, CompleteSet now) {
    return then.getAssignmentsCount() == 0
        && now.getAssignmentsCount() == 0
        && numbers.fits(then.getSession(), now.getSession());
  }

  private boolean fits(JoinAnswer then, JoinAnswer now) {
    return then.getJoinId() == now.getJoinId()
        && then.getGroup().equals(now.getGroup())
        && then.hasJoined() == now.hasJoined()
        && fits(then.getJoined(), now.getJoined())
        && then.getRefused().getCode() == now.getRefused().getCode()
        && then.getRefused().getField().equals(now.getRefused().getField());
  }

  private boolean fits(Ack then, Ack now) {
    boolean same =
        then.getNumber() == now.getNumber() && then.getCoveredCount() == now.getCoveredCount();
    for (int i = 0; same && i < then.getCoveredCount(); i++) {
      same = fits(then.getCovered(i), now.getCovered(i));
    }
    return same;
  }

  private boolean fits(Coverage then, Coverage now) {
    return then.getGroup().equals(now.getGroup())
        && then.getTtlMillis() == now.getTtlMillis()
        && numbers.fits(then.getJoinRevision(), now.getJoinRevision());
  }

  private boolean fits(Assignment then, Assignment now) {
    boolean same =
        then.getGroup().equals(now.getGroup())
            && then.getTtlMillis() == now.getTtlMillis()
            && then.getPromoteMillis() == now.getPromoteMillis()
            && then.getDemoteMillis() == now.getDemoteMillis()
            && then.getMembershipEnded() == now.getMembershipEnded()
            && then.getEndedCause() == now.getEndedCause()
            && then.getLeasesCount() == now.getLeasesCount();
    for (int i = 0; same && i < then.getLeasesCount(); i++) {
      same = fits(then.getLeases(i), now.getLeases(i));
    }
    return same && numbers.fits(then.getJoinRevision(), now.getJoinRevision());
  }

  private boolean fits(Order then, Order now) {
    return then.getSlot() == now.getSlot()
        && then.getRevokeCause() == now.getRevokeCause()
        && (then.getRevokedAtRevision() == 0) == (now.getRevokedAtRevision() == 0)
        && numbers.fits(then.getEpoch(), now.getEpoch());
  }

  // ------------------------------------------------------------------ stream callbacks

  @Override
  public void onNext(CoordinatorMessage message) {
    told.add(message);
  }

  @Override
  public void onError(Throwable thrown) {}

  @Override
  public void onCompleted() {}
}
