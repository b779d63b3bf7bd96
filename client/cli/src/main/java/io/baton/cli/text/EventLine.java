package io.baton.cli.text;

import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.Event;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats an event as one line for {@code baton watch}. */
public final class EventLine {
  /** The actor name of events that the cluster itself causes. */
  private static final String SYSTEM_ACTOR = "system";

  private EventLine() {}

  /**
   * Returns a line such as {@code 10391 2026-11-21T08:06:55.944Z LEASE_GRANTED scheduler/sched-b
   * epoch 42 FREE_SLOT ...}. If the display's width is limited, the line has only the revision, the
   * time and the event's text, which repeats the other fields.
   */
  public static String of(Event event, Display display) {
    if (display.columns() > 0) {
      String line =
          "%-8d  %s  ".formatted(event.getRevision(), TimeFormats.instant(event.getAtMillis()));
      return EnumNames.printable(line + sentence(event)).stripTrailing();
    }
    String line =
        String.format(
            Locale.ROOT,
            "%-8d  %s  %-18s  %-24s  %-10s  %-16s  %s",
            event.getRevision(),
            TimeFormats.instant(event.getAtMillis()),
            event.getType(),
            subject(event),
            event.getEpoch() == 0 ? "" : "epoch " + event.getEpoch(),
            EnumNames.of(event.getCause()),
            sentence(event));
    return EnumNames.printable(line).stripTrailing();
  }

  private static String subject(Event event) {
    return event.getMember().isEmpty()
        ? event.getGroup()
        : event.getGroup() + "/" + event.getMember();
  }

  /**
   * Returns the event's text, or its details if it has no text, followed by the actor and the
   * reason.
   */
  static String sentence(Event event) {
    return withActor(event, event.getText().isEmpty() ? details(event) : event.getText());
  }

  /**
   * Returns the event's text for a table row. Omits the group, and omits the actor if it is the
   * member or the cluster and gave no reason.
   */
  static String shortSentence(Event event) {
    String text = event.getText();
    if (text.isEmpty()) {
      return sentence(event);
    }
    if (!event.getGroup().isEmpty()) {
      String group = "group " + event.getGroup();
      text = text.replace(group + " slot ", "slot ").replace(" of " + group, "");
    }
    return isActorInformative(event.getActor(), event) ? withActor(event, text) : text;
  }

  private static boolean isActorInformative(Actor actor, Event event) {
    String actorName = actor.getName();
    return !actor.getReason().isEmpty()
        || !(actorName.equals(event.getMember()) || actorName.equals(SYSTEM_ACTOR));
  }

  private static String withActor(Event event, String text) {
    String actorName = event.getActor().getName();
    if (actorName.isEmpty()) {
      return text;
    }
    String reason = event.getActor().getReason();
    String by = "(by " + actorName + (reason.isEmpty() ? "" : ": " + reason) + ")";
    return text.isEmpty() ? by : text + " " + by;
  }

  private static String details(Event event) {
    return event.getDetailsMap().entrySet().stream()
        .sorted(java.util.Map.Entry.comparingByKey())
        .map(detail -> detail.getKey() + "=" + detail.getValue())
        .collect(Collectors.joining(" "));
  }
}
