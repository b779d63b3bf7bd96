package io.baton.coordinator.hook;

import io.baton.coordinator.config.HookConfig;
import io.baton.coordinator.state.model.HandoverRecord;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Detects failovers in the stream of events and passes them to the configured hooks. No thread is started before the first failover.
 */
public final class FailoverHooks implements AutoCloseable {
  private final String cluster;
  private final boolean planned;
  private final Function<HistoryEvent, String> sentence;
  private final List<HookDispatcher> couriers = new ArrayList<>();

  /**
   * Creates the configured hooks.
   * @param leads returns whether this coordinator is the leader, which alone calls the hooks; may be called from any thread
   * @param sentence formats an event as a human-readable sentence
   */
  public FailoverHooks(
      String cluster,
      HookConfig config,
      BooleanSupplier leads,
      Function<HistoryEvent, String> sentence) {
    this.cluster = cluster;
    this.planned = config.planned();
    this.sentence = sentence;
    config
        .command()
        .map(line -> new CommandHook(line, config.timeout()))
        .ifPresent(command -> couriers.add(new HookDispatcher(HookConfig.COMMAND, command, leads)));
    config
        .url()
        .map(url -> new Webhook(url, config.authorization(), config.timeout()))
        .ifPresent(http -> couriers.add(new HookDispatcher(HookConfig.URL, http, leads)));
  }

  /**
   * Handles a new event. Never blocks.
   */
  public void changed(HistoryEvent event) {
    HandoverRecord handover = event.handover();
    if (handover != null && !couriers.isEmpty() && (planned || handover.isFailover())) {
      FailoverNotification notice =
          new FailoverNotification(cluster, event, handover, sentence.apply(event));
      couriers.forEach(courier -> courier.take(notice));
    }
  }

  @Override
  public void close() {
    couriers.forEach(HookDispatcher::close);
  }
}
