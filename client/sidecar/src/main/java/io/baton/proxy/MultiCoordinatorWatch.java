package io.baton.proxy;

import io.baton.agent.internal.watch.KnownCluster;
import io.baton.agent.internal.watch.RunningGroupWatch;
import io.baton.agent.internal.watch.WatchSettings;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.agent.watch.GroupListener;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import io.baton.tls.CoordinatorAddresses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Watches a group on every coordinator and uses whichever reports a revision first. The active
 * member receives its stop command from the leader, so a follower that is stalled or has a slow
 * disk might report the change only after the member has stopped. Views are passed to the listener
 * under this object's lock, and therefore in order.
 */
final class MultiCoordinatorWatch implements GroupWatch {
  private final List<GroupWatch> watches = new ArrayList<>();
  private final CountDownLatch firstView = new CountDownLatch(1);
  private final GroupListener listener;
  private final Runnable afterClose;
  private volatile GroupSnapshot latest;

  /**
   * Opens one watch per coordinator address.
   *
   * @param endpoints the coordinator addresses; each string may hold a comma-separated list
   */
  MultiCoordinatorWatch(
      List<String> endpoints,
      String group,
      BiFunction<String, GroupListener, GroupWatch> watchFactory,
      GroupListener listener,
      Runnable afterClose) {
    this.listener = listener;
    this.afterClose = afterClose;
    this.latest = GroupSnapshot.unknown(group);
    try {
      CoordinatorAddresses.parse(endpoints)
          .forEach(address -> watches.add(watchFactory.apply(address, this::onView)));
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Opens a watch that connects in the background. */
  static GroupWatch open(List<String> endpoints, String group, GroupListener listener) {
    AgentRuntime shared = new AgentRuntime();
    KnownCluster cluster = new KnownCluster();
    return new MultiCoordinatorWatch(
        endpoints,
        group,
        (address, watchListener) ->
            RunningGroupWatch.open(
                new WatchSettings(
                    Stream.concat(Stream.of(address), endpoints.stream()).toList(),
                    group,
                    watchListener,
                    shared),
                cluster),
        listener,
        shared::close);
  }

  private synchronized void onView(GroupSnapshot view) {
    if (view.revision() > latest.revision()) {
      latest = view;
      listener.changed(view);
      firstView.countDown();
    }
  }

  @Override
  public GroupSnapshot latest() {
    return latest;
  }

  @Override
  public Optional<GroupSnapshot> await(Duration timeout) throws InterruptedException {
    var _ = firstView.await(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
    return Optional.of(latest).filter(view -> view.revision() > 0);
  }

  @Override
  public boolean isConnected() {
    return watches.stream().anyMatch(GroupWatch::isConnected);
  }

  @Override
  public boolean isBroken() {
    return watches.stream().anyMatch(GroupWatch::isBroken);
  }

  /**
   * Returns a problem only if all connected watches have one, or all watches if none is connected.
   * One working coordinator is enough, unless a watch is broken.
   */
  @Override
  public Optional<String> problem() {
    Optional<GroupWatch> broken = watches.stream().filter(GroupWatch::isBroken).findFirst();
    if (broken.isPresent()) {
      return broken.get().problem();
    }
    List<GroupWatch> connected = watches.stream().filter(GroupWatch::isConnected).toList();
    List<GroupWatch> relevant = connected.isEmpty() ? watches : connected;
    List<String> problems = relevant.stream().flatMap(watch -> watch.problem().stream()).toList();
    return problems.size() == relevant.size() ? Optional.of(problems.get(0)) : Optional.empty();
  }

  @Override
  public void close() {
    watches.forEach(GroupWatch::close);
    firstView.countDown();
    afterClose.run();
  }
}
