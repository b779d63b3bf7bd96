package io.baton.coordinator.state;

import io.baton.coordinator.state.lifetime.DrainEnd;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.OneCommandIds;
import io.baton.files.internal.fitness.Condition;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An event that changes a session or a member. */
public sealed interface MemberEvent extends Event {
  /** Calls the method of {@code handler} for this event. */
  void applyTo(Handler handler);

  @Override
  default void applyTo(Handlers handlers) {
    applyTo(handlers.members());
  }

  /**
   * Returns whether this event concerns a process that exists for one command. It then takes no
   * revision, and stays out of the history.
   */
  default boolean isForOneCommand(ClusterState before) {
    return false;
  }

  private static boolean isForOneCommand(ClusterState before, String group, String member) {
    Member known = before.requireGroup(group).member(member);
    return known != null && known.isForOneCommand();
  }

  /**
   * Opens a session.
   *
   * @param oneCommandId one of the {@link OneCommandIds}, or 0 if the event's revision is the id
   */
  record SessionOpened(String agent, String account, long oneCommandId) implements MemberEvent {
    @Override
    public boolean isForOneCommand(ClusterState before) {
      return oneCommandId != 0;
    }

    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.SESSION_OPENED)
          .session(oneCommandId)
          .cause(ChangeCause.REQUESTED)
          .detail("agent", agent);
    }

    @Override
    public void applyTo(Handler handler) {
      handler.sessionOpened(this);
    }
  }

  record SessionSuperseded(long session) implements MemberEvent {
    @Override
    public boolean isForOneCommand(ClusterState before) {
      return OneCommandIds.contains(session);
    }

    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.SESSION_SUPERSEDED)
          .session(session)
          .cause(ChangeCause.SUPERSEDED);
    }

    @Override
    public void applyTo(Handler handler) {
      handler.sessionSuperseded(this);
    }
  }

  record SessionEnded(long session, ChangeCause cause) implements MemberEvent {
    @Override
    public boolean isForOneCommand(ClusterState before) {
      return OneCommandIds.contains(session);
    }

    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.SESSION_ENDED).session(session).cause(cause);
    }

    @Override
    public void applyTo(Handler handler) {
      handler.sessionEnded(this);
    }
  }

  /**
   * Begins a membership.
   *
   * @param oneCommandId one of the {@link OneCommandIds}, or 0 if the event's revision is the id
   */
  record MemberJoined(
      String group,
      String member,
      long session,
      String incarnation,
      String directory,
      String address,
      Map<String, String> metadata,
      MemberLocation site,
      MemberReadiness readiness,
      boolean handlesReleaseRequests,
      long oneCommandId)
      implements MemberEvent {
    @Override
    public boolean isForOneCommand(ClusterState before) {
      return oneCommandId != 0;
    }

    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.MEMBER_JOINED)
          .group(group)
          .member(member)
          .session(session)
          .cause(ChangeCause.JOINED)
          .detail("address", address)
          .detail("incarnation", incarnation)
          .detail("readiness", readiness.name());
    }

    @Override
    public void applyTo(Handler handler) {
      handler.memberJoined(this);
    }
  }

  record MemberGone(String group, String member, ChangeCause cause) implements MemberEvent {
    @Override
    public boolean isForOneCommand(ClusterState before) {
      return MemberEvent.isForOneCommand(before, group, member);
    }

    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      Member known = before.requireGroup(group).member(member);
      return HistoryEventBuilder.of(HistoryEvent.Type.MEMBER_GONE)
          .group(group)
          .member(member)
          .session(known == null ? 0 : known.session())
          .cause(cause);
    }

    @Override
    public void applyTo(Handler handler) {
      handler.memberGone(this);
    }
  }

  /**
   * Changes a member's readiness or conditions.
   *
   * @param conditions the member's conditions, or null if it has reported only its readiness
   */
  record ReadinessChanged(
      String group,
      String member,
      MemberReadiness readiness,
      String detail,
      @Nullable List<Condition> conditions)
      implements MemberEvent {
    /** Returns the member after this change. */
    Member applyTo(Member before, long atMillis) {
      return before.withReadiness(readiness, detail, conditions, atMillis);
    }

    @Override
    public boolean isForOneCommand(ClusterState before) {
      return MemberEvent.isForOneCommand(before, group, member);
    }

    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.READINESS_CHANGED)
          .group(group)
          .member(member)
          .detail("readiness", readiness.name())
          .detail("detail", detail);
    }

    @Override
    public void applyTo(Handler handler) {
      handler.readinessChanged(this);
    }
  }

  /** Counts a restart in place. {@code restarts} is the total of the member's process. */
  record WorkRestarted(Member member, int restarts, String detail) implements MemberEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.WORK_RESTARTED)
          .group(member.group())
          .member(member.id())
          .detail("restarts", Integer.toString(restarts))
          .detail("detail", detail);
    }

    @Override
    public void applyTo(Handler handler) {
      handler.workRestarted(this);
    }
  }

  /** Stores how long the group's last successful start took. */
  record StartMeasured(String group, long millis) implements MemberEvent {
    @Override
    public boolean isRecorded() {
      return false;
    }

    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      throw new IllegalStateException("the duration of a start is not part of the history");
    }

    @Override
    public void applyTo(Handler handler) {
      handler.startMeasured(this);
    }
  }

  /** Stores a member with the obstacle that it now reports. */
  record ObstacleChanged(Member member) implements MemberEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      Obstacle obstacle = member.obstacle();
      return HistoryEventBuilder.of(HistoryEvent.Type.OBSTACLE_CHANGED)
          .group(member.group())
          .member(member.id())
          .detail("obstacle", obstacle == null ? "" : obstacle.kind().name())
          .detail("detail", obstacle == null ? "" : obstacle.detail());
    }

    @Override
    public void applyTo(Handler handler) {
      handler.obstacleChanged(this);
    }
  }

  record MemberReturns(String group, String member, long session) implements MemberEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.MEMBER_RETURNS)
          .group(group)
          .member(member)
          .session(session);
    }

    @Override
    public void applyTo(Handler handler) {
      handler.memberReturns(this);
    }
  }

  record MemberDrained(String group, String member, long millis) implements MemberEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.MEMBER_DRAINED)
          .group(group)
          .member(member)
          .cause(ChangeCause.REQUESTED)
          .detail("millis", millis == 0 ? "" : Long.toString(millis));
    }

    @Override
    public void applyTo(Handler handler) {
      handler.memberDrained(this);
    }
  }

  record MemberUndrained(String group, String member, DrainEnd why) implements MemberEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.MEMBER_UNDRAINED)
          .group(group)
          .member(member)
          .cause(why.cause())
          .detail("reason", why.detail());
    }

    @Override
    public void applyTo(Handler handler) {
      handler.memberUndrained(this);
    }
  }

  /** A visitor with one method per change, which {@code MemberChanges} implements. */
  interface Handler {
    void sessionOpened(SessionOpened event);

    void sessionSuperseded(SessionSuperseded event);

    void sessionEnded(SessionEnded event);

    void memberJoined(MemberJoined event);

    void memberGone(MemberGone event);

    void readinessChanged(ReadinessChanged event);

    void workRestarted(WorkRestarted event);

    void startMeasured(StartMeasured event);

    void obstacleChanged(ObstacleChanged event);

    void memberReturns(MemberReturns event);

    void memberDrained(MemberDrained event);

    void memberUndrained(MemberUndrained event);
  }
}
