package io.baton.agent.internal.watch;

import io.baton.agent.internal.base.RuntimeServices;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link GroupWatch} on a {@link GroupStream}, which it may share with other watches.
 * Thread-safe. The listener is called on a separate thread.
 */
public final class RunningGroupWatch implements GroupWatch {
  private final WatchSettings settings;
  private final RuntimeServices runtime;
  private final @Nullable WatchOwner owner;
  private final WatchNotifier notifier;
  private final CountDownLatch firstView = new CountDownLatch(1);
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile GroupStream stream;
  private volatile GroupSnapshot latest;

  private RunningGroupWatch(
      WatchSettings settings, KnownCluster cluster, String home, @Nullable WatchOwner owner) {
    this.settings = settings;
    this.owner = owner;
    this.latest = GroupSnapshot.unknown(settings.group());
    this.stream = new GroupStream(settings, cluster, home, owner);
    this.runtime = stream.runtime();
    this.notifier = new WatchNotifier(settings, runtime);
    stream.add(this);
  }

  /** Opens a watch, which connects in the background. */
  public static GroupWatch open(WatchSettings settings) {
    return open(settings, new KnownCluster(), "");
  }

  /**
   * Opens one of several watches that are bound to the same cluster. Each prefers its first
   * endpoint, so that they stay on different coordinators.
   */
  public static GroupWatch open(WatchSettings settings, KnownCluster cluster) {
    return open(settings, cluster, settings.endpoints().get(0));
  }

  private static GroupWatch open(WatchSettings settings, KnownCluster cluster, String home) {
    RunningGroupWatch watch = new RunningGroupWatch(settings, cluster, home, null);
    WatchWarmUp.runOnce(watch.runtime.blocking());
    watch.stream.connect();
    return watch;
  }

  /** Creates an agent's watch, which connects once {@link #followOwner} finds a cluster. */
  public static RunningGroupWatch ownedBy(WatchOwner owner, WatchSettings settings) {
    return new RunningGroupWatch(settings, new KnownCluster(), "", owner);
  }

  /** See {@link GroupStream#followOwner}. */
  public void followOwner() {
    stream.followOwner();
  }

  /** Takes a view, and returns the task that delivers it. */
  Runnable onView(AssembledView next) {
    latest = next.snapshot();
    firstView.countDown();
    return notifier.onView(next);
  }

  WatchNotifier notifier() {
    return notifier;
  }

  void moveTo(GroupStream next) {
    stream = next;
  }

  @Override
  public GroupSnapshot latest() {
    return latest;
  }

  @Override
  public Optional<GroupSnapshot> await(Duration timeout) throws InterruptedException {
    var _ = firstView.await(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
    GroupSnapshot current = latest;
    return current.revision() == 0 ? Optional.empty() : Optional.of(current);
  }

  @Override
  public boolean isConnected() {
    GroupStream asked = stream;
    return !closed.get() && (asked.isConnected() || (asked != stream && isConnected()));
  }

  @Override
  public boolean isBroken() {
    return runtime.errors().isBroken() || stream.isClusterReplaced();
  }

  @Override
  public Optional<String> problem() {
    Optional<String> known = stream.problem();
    GroupSnapshot current = latest;
    return known.isEmpty() && current.revision() > 0 && !current.exists()
        ? Optional.of("there is no group " + settings.group())
        : known;
  }

  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    while (!stream.remove(this)) {
      Thread.onSpinWait(); // The watch has just moved to another stream.
    }
    if (owner != null) {
      owner.onClosed(this);
    }
    notifier.close();
    firstView.countDown();
    if (settings.runtime() == null) {
      runtime.close();
    }
  }
}
