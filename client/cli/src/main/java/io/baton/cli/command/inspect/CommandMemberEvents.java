package io.baton.cli.command.inspect;

import io.baton.health.EventNames;
import io.baton.health.ReadinessCode;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Recognizes the routine events of {@code baton once} and {@code baton lock}, which join and leave
 * a group at every invocation. They exist only below feature level 4, and for versions before
 * 0.4.0. Only one of these events identifies the member as such, so the others are matched by
 * member and session.
 */
final class CommandMemberEvents {
  private final Set<String> members = new HashSet<>();
  private final Set<Long> sessions = new HashSet<>();

  /** Records the members and sessions that these events identify, in whichever order they are. */
  void scan(List<Event> events) {
    events.stream()
        .filter(CommandMemberEvents::identifiesMember)
        .forEach(event -> members.add(key(event)));
    events.stream()
        .filter(event -> members.contains(key(event)))
        .forEach(event -> sessions.add(event.getSession()));
  }

  /** Returns whether an event is routine. The loss of a member is not. */
  boolean isRoutine(Event event) {
    return switch (event.getType()) {
      case EventNames.READINESS_CHANGED -> identifiesMember(event);
      case EventNames.MEMBER_JOINED, EventNames.RELEASE_REQUESTS_ENABLED ->
          members.contains(key(event));
      case EventNames.MEMBER_GONE ->
          event.getCause() == Cause.CAUSE_LEFT && members.contains(key(event));
      case EventNames.SESSION_OPENED, EventNames.SESSION_ENDED ->
          sessions.contains(event.getSession());
      default -> false;
    };
  }

  private static boolean identifiesMember(Event event) {
    return ReadinessCode.COMMAND_MEMBER.isCodeOf(event.getDetailsOrDefault("detail", ""));
  }

  private static String key(Event event) {
    return event.getGroup() + "/" + event.getMember();
  }
}
