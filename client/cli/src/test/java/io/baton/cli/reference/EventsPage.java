package io.baton.cli.reference;

import static io.baton.cli.reference.Markdown.code;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.Arrays;
import java.util.List;

/** Generates {@code events.md} from the coordinator's event types and causes. */
final class EventsPage {
  private static final String INTRODUCTION =
      """
      Baton records changes to the cluster's state as events. Each event has a type, and may have a cause that
      explains why it happened. You can read events with `baton history` and `baton watch`, or as
      [Event](../../proto/src/main/protobuf/baton/v1/types.proto) messages of the gRPC API. Programs should match on types and causes, because
      their names are stable and an event's text is not.
      """;

  private static final String CAUSES =
      """
      The gRPC API adds the prefix `CAUSE_` to these names. The column "Failover" marks the causes for which a change
      of the active member counts as a failover rather than a planned handover.
      """;

  private EventsPage() {}

  static String render() {
    JavaSource types = JavaSource.parse(Repository.source("coordinator/core", HistoryEvent.class));
    JavaSource causes = JavaSource.parse(Repository.source("coordinator/core", ChangeCause.class));
    return Markdown.page(
            "Events and causes",
            INTRODUCTION,
            "the Javadoc of the coordinator's event types and causes")
        .heading(2, "Event types")
        .table(
            List.of("Type", "Meaning"),
            Arrays.stream(HistoryEvent.Type.values())
                .map(type -> List.of(code(type.name()), types.summary(type)))
                .toList())
        .heading(2, "Causes")
        .paragraph(CAUSES)
        .table(
            List.of("Cause", "Failover", "Meaning"),
            Arrays.stream(ChangeCause.values())
                .map(cause ->
                    List.of(
                        code(cause.name()), cause.isFailover() ? "yes" : "", causes.summary(cause)))
                .toList())
        .toString();
  }
}
