package io.baton.coordinator.state;

import io.baton.coordinator.state.incident.Incident;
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
  }

  /** Stores the incidents that a member's own times have changed or revealed. */
  record TimesReported(List<Incident> incidents) implements MemberEvent {
    @Override
    public boolean isRecorded() {
      return false;
    }

    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      throw new IllegalStateException("the times of an incident are not part of the history");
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
  }

  record MemberReturns(String group, String member, long session) implements MemberEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.MEMBER_RETURNS)
          .group(group)
          .member(member)
          .session(session);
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
  }
}
