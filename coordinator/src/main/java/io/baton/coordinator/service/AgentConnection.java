package io.baton.coordinator.service;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClaimRef;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.LockCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.LockClaimState;
import io.baton.coordinator.state.model.ReplicationProgress;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.InputValidation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One agent's stream: takes what the agent says, puts it into rounds, and says what came of it. A
 * refusal ends the stream, and its agent tries elsewhere. Owned by the core thread.
 */
final class AgentConnection implements CoordinatorApi.AgentConnection {
  /** Commands that may be on their way; the next message waits for one of them. */
  static final int MAX_UNANSWERED = 64;

  /**
   * Commands of this stream that may be in the queue, which all streams share; the rest of what one
   * message asks for waits here.
   */
  static final int MAX_QUEUED = RoundBatcher.MAX_OPERATIONS;

  /** The slots of a group that is created for a member with a shard listener. */
  private static final int DEFAULT_SHARDS = 16;

  private static final Outcome.Rejected NO_LOCKS_YET =
      new Outcome.Rejected(
          Outcome.Code.PRECONDITION, "", "locks need feature level 2: baton cluster raise-level");

  private final String agentId;
  private final long number;
  private final AgentStream stream;
  private final AgentStreamRegistry.Core core;
  private final PendingTakeovers takeovers;
  private final Consumer<AgentConnection> ended;

  /** The membership the agent was last told of, by group. */
  private final Map<String, Long> told = new HashMap<>();

  private final ArrayDeque<CommandRequest> backlog = new ArrayDeque<>();

  private long session;
  private boolean closed;
  private int unanswered;
  private @Nullable Runnable takeNext;

  /**
   * A stream that has just opened.
   *
   * @param ended told once, when it has ended, whoever ended it
   */
  AgentConnection(
      OpenRequest open,
      AgentStream stream,
      AgentStreamRegistry.Core core,
      PendingTakeovers takeovers,
      Consumer<AgentConnection> ended) {
    this.agentId = open.agentId();
    this.number = open.streamNumber();
    this.session = open.session();
    this.stream = stream;
    this.core = core;
    this.takeovers = takeovers;
    this.ended = ended;
  }

  String agentId() {
    return agentId;
  }

  long number() {
    return number;
  }

  /** 0 until its first welcome, where it did not bring one. */
  long session() {
    return session;
  }

  boolean isClosed() {
    return closed;
  }

  /** Begins to count: the welcome and the complete set go before everything else (rule 13). */
  void welcome(Session welcomed) {
    session = welcomed.id();
    ClusterState state = core.state();
    stream.send(
        new ToAgent.Welcome(
            state.cluster().id(),
            session,
            state.revision(),
            core.driftPermille(),
            state.cluster().defaultTtlMillis(),
            core.hint()));
    ToAgent.CompleteSet set = AssignmentBuilder.completeSet(state, welcomed);
    set.assignments().forEach(a -> told.put(a.group(), a.joinRevision()));
    stream.send(set);
    welcomed.memberships().keySet().forEach(this::view);
  }

  /** Says who is active in a group. */
  void view(String group) {
    stream.send(core.view(session, group));
  }

  /** Acknowledges a keepalive. */
  void acknowledge(Session renewed, long keepalive) {
    stream.send(
        new ToAgent.Ack(
            session,
            core.state().revision(),
            keepalive,
            AssignmentBuilder.coverage(core.state(), renewed)));
  }

  @Override
  public void received(FromAgent message) {
    if (closed || !speaksForItself()) {
      return;
    }
    if (message instanceof FromAgent.KeepAlive keepAlive) {
      core.renew(new Renewal(session, keepAlive.number(), ofMembers(keepAlive.progress())));
    } else if (message instanceof FromAgent.Join join) {
      join(join);
    } else if (message instanceof FromAgent.Leave leave) {
      send(List.of(new AgentCommand.Leave(session, leave.group(), leave.joinRevision())));
    } else if (message instanceof FromAgent.Report report) {
      send(ReportedCommands.of(core.state(), session, report));
    } else if (message instanceof FromAgent.Acquire acquire) {
      claim(new ClaimRef(session, acquire.group(), acquire.number()), acquire.command(session));
    } else if (message instanceof FromAgent.Release release) {
      claim(new ClaimRef(session, release.group(), release.number()), release.command(session));
    } else if (message instanceof FromAgent.Close) {
      send(List.of(new AgentCommand.CloseSession(session)));
    }
  }

  @Override
  public void whenReady(Runnable next) {
    if (wantsMore()) {
      next.run();
    } else {
      takeNext = next;
    }
  }

  private boolean wantsMore() {
    return backlog.isEmpty() && unanswered < MAX_UNANSWERED;
  }

  private void answered() {
    unanswered--;
    if (unanswered == 0 && !closed) {
      proposeSlice();
    }
    Runnable next = takeNext;
    if (next != null && !closed && wantsMore()) {
      takeNext = null;
      next.run();
    }
  }

  /** A stream counts before its welcome, but only for a session that its own agent opened. */
  private boolean speaksForItself() {
    Session own = core.state().session(session);
    return own != null && own.agent().equals(agentId);
  }

  /** What is said of groups that the session is no member of changes nothing, and goes nowhere. */
  private Map<String, ReplicationProgress> ofMembers(Map<String, ReplicationProgress> said) {
    Session own = core.state().session(session);
    if (own == null || said.isEmpty()) {
      return Map.of();
    }
    Map<String, ReplicationProgress> known = new TreeMap<>(said);
    known.keySet().retainAll(own.memberships().keySet());
    return known;
  }

  private void send(List<Command> commands) {
    commands.forEach(command -> backlog.add(CommandRequest.of(command)));
    proposeSlice();
  }

  private void proposeSlice() {
    List<CommandRequest> requests = new ArrayList<>();
    List<ResponseHandler<Outcome>> replies = new ArrayList<>();
    while (!backlog.isEmpty() && unanswered < MAX_QUEUED) {
      requests.add(backlog.remove());
      replies.add(reply(outcome -> {}));
    }
    if (!requests.isEmpty()) {
      core.propose(requests, replies);
    }
  }

  /** What the cluster's feature level does not know would end a coordinator of an older version. */
  private void claim(ClaimRef ref, LockCommand command) {
    if (command.neededLevel() > core.state().cluster().featureLevel()) {
      tell(ref, NO_LOCKS_YET);
      return;
    }
    ResponseHandler<Outcome> reply =
        reply(outcome -> tell(ref, outcome instanceof Outcome.Rejected why ? why : null));
    core.propose(List.of(CommandRequest.of(command)), List.of(reply));
  }

  /** Says where a claim stands after the whole round. */
  void tell(ClaimRef ref, Outcome.@Nullable Rejected refused) {
    if (!closed) {
      LockClaimState claim = core.state().claim(ref);
      stream.send(new ToAgent.ClaimState(ref, claim, claim == null ? refused : null));
    }
  }

  private void join(FromAgent.Join join) {
    AgentCommand.Join command = join.command(session, core.state().cluster().hasReleases());
    takeovers.consider(
        command, core.state(), takeover -> proposeJoin(join.joinId(), command, takeover));
  }

  private void proposeJoin(
      long joinId, AgentCommand.Join command, LeaderCommand.@Nullable Takeover takeover) {
    List<CommandRequest> requests = new ArrayList<>();
    List<ResponseHandler<Outcome>> replies = new ArrayList<>();
    if (takeover != null) {
      requests.add(CommandRequest.of(takeover));
      replies.add(reply(outcome -> {}));
    }
    if (createsGroup(command)) {
      Actor creator = new Actor(command.member(), "first join of a development server");
      GroupSpec spec =
          command.sharesOut() ? GroupSpec.of(GroupMode.SHARDED, DEFAULT_SHARDS) : GroupSpec.DEFAULT;
      requests.add(
          new CommandRequest(null, creator, new GroupCommand.CreateGroup(command.group(), spec)));
      replies.add(reply(outcome -> {}));
    }
    Actor actor = new Actor(command.member(), "");
    requests.add(new CommandRequest(null, actor, command));
    replies.add(reply(outcome -> answerJoin(joinId, command, outcome)));
    core.propose(requests, replies);
  }

  private boolean createsGroup(AgentCommand.Join join) {
    return core.createsGroups()
        && core.state().group(join.group()) == null
        && InputValidation.join(join) == null;
  }

  private void answerJoin(long joinId, AgentCommand.Join join, Outcome outcome) {
    if (closed) {
      return;
    }
    ClusterState state = core.state();
    ToAgent.Coverage covered = covered(join, outcome);
    Outcome.Rejected refused = covered != null ? null : refused(join, outcome);
    if (covered != null) {
      assign(join.group());
    }
    stream.send(
        new ToAgent.JoinAnswer(session, state.revision(), joinId, join.group(), covered, refused));
    if (covered != null) {
      view(join.group());
    }
  }

  /** What a join gave that still stands after its whole round. */
  private ToAgent.@Nullable Coverage covered(AgentCommand.Join join, Outcome outcome) {
    if (outcome instanceof Outcome.Applied applied
        && applied.result() instanceof Outcome.Joined joined) {
      ToAgent.Coverage covered =
          AssignmentBuilder.coverage(core.state(), join.group(), join.member());
      boolean stands = covered != null && covered.joinRevision() == joined.joinRevision();
      return stands ? covered : null;
    }
    return null;
  }

  private static Outcome.Rejected refused(AgentCommand.Join join, Outcome outcome) {
    return outcome instanceof Outcome.Rejected rejected
        ? rejected
        : new Outcome.Rejected(
            Outcome.Code.NOT_FOUND,
            "group",
            "the membership of " + join.group() + " ended in the round in which it began");
  }

  /** Says what the agent is to do in a group. */
  void assign(String group) {
    long toldBefore = told.getOrDefault(group, 0L);
    ToAgent.Assignment assignment =
        AssignmentBuilder.assignment(core.state(), session, group, toldBefore);
    told.put(group, assignment.joinRevision());
    stream.send(assignment);
  }

  @Override
  public void closed() {
    if (closed) {
      return;
    }
    closed = true;
    backlog.clear();
    ended.accept(this);
  }

  /** Ends a stream that never counted. */
  void ignore(RequestFailure why) {
    closed = true;
    stream.close(why);
  }

  /** Says that its session is gone, and ends it. */
  void gone(Cause cause) {
    if (!closed) {
      stream.send(new ToAgent.SessionGone(session, core.state().revision(), cause));
      close(new RequestFailure.Replaced("the session is gone"));
    }
  }

  /** Ends it. */
  void close(RequestFailure why) {
    if (!closed) {
      closed();
      stream.close(why);
    }
  }

  /**
   * Turns an outcome into what the stream says; a refusal ends the stream, and its agent tries
   * elsewhere.
   */
  ResponseHandler<Outcome> reply(Consumer<Outcome> answer) {
    unanswered++;
    return new ResponseHandler<>() {
      @Override
      public void answer(Outcome outcome) {
        answer.accept(outcome);
        answered();
      }

      @Override
      public void refuse(RequestFailure why) {
        close(why);
      }
    };
  }
}
