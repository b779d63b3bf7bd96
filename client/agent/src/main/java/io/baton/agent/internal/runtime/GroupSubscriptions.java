package io.baton.agent.internal.runtime;

import io.baton.agent.internal.base.LatestValueMailbox;
import io.baton.agent.internal.definition.GroupSettings;
import io.baton.agent.internal.protocol.health.HealthReport;
import io.baton.agent.internal.watch.RunningGroupWatch;
import io.baton.agent.internal.watch.SingleMemberWatch;
import io.baton.agent.internal.watch.WatchOwner;
import io.baton.agent.internal.watch.WatchSettings;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupUpdate;
import io.baton.agent.watch.GroupWatch;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The watches that an agent runs for the subscribers of its groups. They have streams of their own
 * on the agent's connections, so their flow control never delays a renewal. Thread-safe.
 */
final class GroupSubscriptions implements WatchOwner {
  private final SharedRuntime runtime;
  private final Executor housekeeping;
  private final Map<GroupWatch, RunningGroupWatch> remote = new ConcurrentHashMap<>();

  /** The watches of local mode, each with the action that brings it up to date. */
  private final Map<GroupWatch, Runnable> local = new ConcurrentHashMap<>();

  private final Map<GroupWatch, GroupEngine> groups = new ConcurrentHashMap<>();
  private volatile String clusterId = "";
  private volatile boolean suspended;
  private volatile boolean closed;

  GroupSubscriptions(SharedRuntime runtime, Executor housekeeping) {
    this.runtime = runtime;
    this.housekeeping = housekeeping;
  }

  /** Opens a watch. This may load classes, so the caller must not hold the agent's lock. */
  GroupWatch open(GroupEngine group, List<String> coordinators, Consumer<GroupUpdate> subscriber) {
    requireOpen(group);
    RunningGroupWatch watch =
        RunningGroupWatch.ownedBy(
            this,
            new WatchSettings(coordinators, group.name(), snapshot -> {}, subscriber, runtime));
    remote.put(watch, watch);
    groups.put(watch, group);
    watch.followOwner();
    if (closed || group.departure().hasLeft()) {
      watch.close();
    }
    return watch;
  }

  /** Opens a watch in local mode. Called under the agent's lock. */
  GroupWatch openLocal(GroupEngine group, Consumer<GroupUpdate> subscriber) {
    requireOpen(group);
    String name = group.name();
    LatestValueMailbox<Runnable> calls =
        new LatestValueMailbox<>(
            "a listener", (_, call) -> call.run(), runtime.observers(), runtime.log());
    SingleMemberWatch watch =
        new SingleMemberWatch(name, subscriber, call -> calls.changed(name, call), this::onClosed);
    GroupRuntime state = group.runtime();
    Runnable update =
        () ->
            watch.update(
                memberOf(group),
                Math.max(1, state.membersView().slots()),
                state.membersView().active());
    groups.put(watch, group);
    local.put(watch, update);
    update.run();
    return watch;
  }

  private static GroupMember memberOf(GroupEngine group) {
    GroupSettings settings = group.runtime().settings();
    HealthReport health = group.status().health();
    return new GroupMember(
        settings.member(),
        settings.address(),
        settings.metadata(),
        health.readiness(),
        health.reason(),
        false,
        settings.site().host(),
        settings.site().zone());
  }

  private void requireOpen(GroupEngine group) {
    if (closed || group.departure().hasLeft()) {
      throw new IllegalStateException(
          closed ? "the agent is closed" : "the agent has left group " + group.name());
    }
  }

  /** Follows the agent's state. Called under the agent's lock, after each input. */
  void afterInput(String cluster) {
    if (!cluster.equals(clusterId)) {
      clusterId = cluster;
      if (!remote.isEmpty()) {
        housekeeping.execute(this::updateStreams);
      }
    }
    if (!local.isEmpty()) {
      local.values().forEach(Runnable::run);
    }
  }

  /** Ends the watches' streams, or lets them connect again. */
  void setSuspended(boolean value) {
    suspended = value;
    updateStreams();
  }

  private void updateStreams() {
    remote.values().forEach(RunningGroupWatch::followOwner);
  }

  @Override
  public String clusterId() {
    return suspended ? "" : clusterId;
  }

  @Override
  public void onClosed(GroupWatch watch) {
    remote.remove(watch);
    local.remove(watch);
    groups.remove(watch);
  }

  void closeAllOf(GroupEngine left) {
    groups.forEach((watch, group) -> {
      if (group == left) {
        watch.close();
      }
    });
  }

  void close() {
    closed = true;
    groups.keySet().forEach(GroupWatch::close);
  }
}
