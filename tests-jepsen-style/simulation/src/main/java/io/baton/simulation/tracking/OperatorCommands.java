package io.baton.simulation.tracking;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the commands that the simulated operators have sent. Each has a unique actor name. */
public final class OperatorCommands {
  private final Map<String, Command> byActor = new HashMap<>();
  private final Map<String, List<GroupSpec>> specs = new HashMap<>();

  public void onSent(String actor, Command command) {
    byActor.put(actor, command);
    if (command instanceof GroupCommand.CreateGroup create) {
      specs.computeIfAbsent(create.group(), first -> new ArrayList<>()).add(create.spec());
    } else if (command instanceof GroupCommand.UpdateGroup update) {
      specs.computeIfAbsent(update.group(), first -> new ArrayList<>()).add(update.spec());
    }
  }

  /** Returns the command to which an event is attributed, or null if no operator sent one. */
  public @Nullable Command of(HistoryEvent event) {
    return byActor.get(event.actor().name());
  }

  /** Returns the spec that the event's command sets, or null if it sets none. */
  public @Nullable GroupSpec specOf(HistoryEvent event) {
    Command command = of(event);
    if (command instanceof GroupCommand.CreateGroup create) {
      return create.spec();
    }
    return command instanceof GroupCommand.UpdateGroup update ? update.spec() : null;
  }

  /** Returns all specs that were ever requested for the group. */
  public Stream<GroupSpec> specs(String group) {
    return specs.getOrDefault(group, List.of()).stream();
  }
}
