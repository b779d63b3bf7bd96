package io.baton.coordinator.service;

import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.command.ClusterCommand.SkipRevisions;
import io.baton.coordinator.state.command.ClusterCommand.Witness;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.model.Actor;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Keeps epochs from repeating when an agent or a coordinator has seen a revision that the cluster
 * has not reached. Must be used on the core thread.
 *
 * <p>If the local state has reached the revision, the response is immediate. Otherwise a
 * linearizable read is needed, because this coordinator may only be lagging. The response is true
 * if the cluster's data was rolled back, in which case grants have been blocked.
 *
 * <p>Such a cluster does not restore itself. It may be the old half of a cluster that was restored
 * elsewhere, whose epochs it must not overtake.
 *
 * @param revision the revision that the reporter has seen
 */
public record RollbackDetector(
    CoordinatorApi api, String clusterId, long revision, String reporter) {
  /**
   * Checks an agent. If its revision comes from a former leader with the same log but a wrong
   * state, nothing was lost, and the cluster only skips ahead.
   *
   * @param groups name patterns of the groups for which the agent is trusted
   */
  public void checkAgent(List<String> groups, ResponseHandler<Boolean> reply) {
    check(
        this::isBehind,
        view ->
            Optional.of(
                maySkip(view) ? new SkipRevisions(revision) : new Witness(revision, groups)),
        reply);
  }

  /** Checks a coordinator. With the same log, a higher revision only means a wrong state. */
  public void checkCoordinator(BooleanSupplier hasOtherLog, ResponseHandler<Boolean> reply) {
    check(
        view -> isBehind(view) && !StateRestorer.isRolledBack(view.state(), ""),
        view ->
            hasOtherLog.getAsBoolean()
                ? Optional.of(new Witness(revision, List.of("*")))
                : Optional.empty(),
        reply);
  }

  private boolean isBehind(StateView view) {
    return view.state().cluster().id().equals(clusterId) && view.state().revision() < revision;
  }

  private boolean maySkip(StateView view) {
    return revision - view.state().revision() <= SkipRevisions.MAX_SKIPPED
        && view.log().stateVerdicts().values().stream()
            .anyMatch(verdict -> verdict.isMismatch() && verdict.revision() >= revision);
  }

  private void check(
      Predicate<StateView> suspect,
      Function<StateView, Optional<Command>> remedy,
      ResponseHandler<Boolean> reply) {
    Runnable dismiss = () -> reply.onResponse(false);
    Runnable confirm =
        () ->
            api.read(
                true,
                view -> Optional.of(view).filter(suspect).flatMap(remedy),
                then(
                    reply,
                    found -> found.ifPresentOrElse(command -> submit(command, reply), dismiss)));
    if (revision == 0) {
      dismiss.run();
    } else {
      api.read(
          false, suspect::test, then(reply, suspected -> (suspected ? confirm : dismiss).run()));
    }
  }

  private void submit(Command command, ResponseHandler<Boolean> reply) {
    api.submit(
        new CommandRequest(null, new Actor(reporter, ""), command),
        then(reply, outcome -> reply.onResponse(command instanceof Witness)));
  }

  private static <T> ResponseHandler<T> then(ResponseHandler<Boolean> reply, Consumer<T> next) {
    return new ResponseHandler<>() {
      @Override
      public void onResponse(T value) {
        next.accept(value);
      }

      @Override
      public void onFailure(RequestFailure why) {
        reply.onFailure(why);
      }
    };
  }
}
