package io.baton.spring.internal.role;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.ReportableException;
import io.baton.agent.RoleListener;
import io.baton.agent.internal.base.OptionalRoleWork;
import io.baton.spring.BecameActive;
import io.baton.spring.BecamePassive;
import io.baton.spring.internal.FenceScope;
import io.baton.spring.internal.FencingToken;
import io.baton.spring.internal.GrantScope;
import io.baton.spring.internal.SafeCallbacks;
import io.baton.spring.internal.TransactionFencing;
import io.baton.spring.internal.listeners.GroupListeners;
import io.baton.spring.internal.role.RoleMethods.RoleMethod;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Carries out the application's role changes in one group. A promotion claims the fence, calls the
 * {@code @OnActive} methods, publishes the event and starts the listeners. A demotion stops the
 * listeners, calls the {@code @OnPassive} methods in reverse order and publishes the event.
 */
final class GroupRole implements RoleListener, OptionalRoleWork {
  /** The parts of the application that follow the role. */
  record Participants(
      List<RoleMethod> onActive, List<RoleMethod> onPassive, GroupListeners listeners) {
    boolean isEmpty() {
      return onActive.isEmpty() && onPassive.isEmpty() && listeners.isEmpty();
    }
  }

  private static final long RETRY_NANOS = 50_000_000;

  private final ApplicationEventPublisher events;
  private final Supplier<TransactionFencing> fencing;
  private volatile @Nullable Participants participants;
  private volatile BooleanSupplier otherWork = () -> false;
  private volatile @Nullable Lease promoted;
  private volatile @Nullable Lease prepared;
  private volatile @Nullable ActiveBeans activeBeans;

  /** The {@code @OnPassive} methods that have yet to return. Callbacks run one at a time. */
  private final List<RoleMethod> unfinished = new ArrayList<>();

  /** How many of them have failed in the current call. */
  private int failed;

  private boolean announced;

  GroupRole(ApplicationEventPublisher events, Supplier<TransactionFencing> fencing) {
    this.events = events;
    this.fencing = fencing;
  }

  void setParticipants(Participants found, BooleanSupplier hasOtherWork) {
    participants = found;
    otherWork = hasOtherWork;
  }

  @Override
  public boolean hasRoleWork() {
    Participants all = participants;
    return all != null && (!all.isEmpty() || otherWork.getAsBoolean());
  }

  /** Returns the lease whose {@code @OnActive} methods have returned, until the demotion begins. */
  Optional<Lease> prepared() {
    return Optional.ofNullable(prepared);
  }

  @Override
  public void onActive(Lease lease) throws InterruptedException, ExecutionException, SQLException {
    Participants all = participants;
    if (all == null) {
      throw new IllegalStateException("the application has not started yet");
    }
    ActiveBeans beans = new ActiveBeans(all);
    unfinished.clear();
    unfinished.addAll(all.onPassive().reversed());
    announced = false;
    activeBeans = beans;
    promoted = lease;
    fencing.get().claim(FencingToken.of(lease), /* failFast= */ false);
    GrantScope scope = GrantScope.enter(lease);
    try (scope) {
      for (RoleMethod method : all.onActive()) {
        lease.assertHeld();
        beans.call(method, lease);
      }
      lease.assertHeld();
      events.publishEvent(new BecameActive(lease));
    }
    prepared = lease;
    GrantScope again = GrantScope.enter(lease);
    try (again) {
      beans.restartRefreshed(lease); // A refresh during the promotion has left this undone.
    }
    all.listeners().start(lease);
  }

  /**
   * Carries out a demotion. Its database writes are fenced too, because another member may already
   * be active if the lease was lost. A step that runs out of memory is repeated, because the
   * application would otherwise keep working on a passive instance. If the agent repeats the call,
   * only the steps that have failed run again.
   */
  @Override
  public void onPassive(Cause cause) throws ReportableException {
    Participants all = participants;
    Lease lease = promoted;
    ActiveBeans beans = activeBeans;
    if (all == null || lease == null || beans == null) {
      return;
    }
    prepared = null;
    failed = 0;
    while (true) {
      try {
        demote(all, beans, lease, cause);
        break;
      } catch (OutOfMemoryError e) {
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
    if (!unfinished.isEmpty()) {
      throw new ReportableException(
          unfinished.stream()
              .map(method -> method.bean() + "." + method.method().getName())
              .collect(Collectors.joining(", ", "@OnPassive failed: ", "")));
    }
  }

  private void demote(Participants all, ActiveBeans beans, Lease lease, Cause cause) {
    all.listeners().stop();
    FenceScope scope = FenceScope.enter(FencingToken.of(lease));
    try (scope) {
      while (failed < unfinished.size()) {
        RoleMethod method = unfinished.get(failed);
        if (SafeCallbacks.runAndLogFailure(() -> beans.call(method, cause))) {
          unfinished.remove(failed);
        } else {
          failed++;
        }
      }
      if (!announced) {
        events.publishEvent(new BecamePassive(cause));
        announced = true;
      }
    }
  }

  /** Returns the beans of the latest promotion. */
  Optional<ActiveBeans> activeBeans() {
    return Optional.ofNullable(activeBeans);
  }

  void stopListenersUnlessActive() {
    Participants all = participants;
    if (all != null) {
      all.listeners().stopUnlessActive();
    }
  }
}
