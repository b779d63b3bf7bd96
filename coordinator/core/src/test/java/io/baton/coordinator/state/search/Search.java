package io.baton.coordinator.state.search;

import io.baton.coordinator.state.Scenario;
import io.baton.coordinator.state.ScenarioWords;
import io.baton.coordinator.state.incident.Availability;
import io.baton.coordinator.state.incident.Incident;
import io.baton.coordinator.state.model.Entity;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/**
 * Visits every state that a model can reach, breadth first. It does not continue beyond a
 * violation, and keeps a shortest counterexample for each kind.
 */
final class Search {
  /**
   * The steps to a violation.
   *
   * @param transcript the steps as a scenario transcript, with the output of their commands
   * @param end the state in which the search saw the violation
   */
  record Counterexample(int steps, String transcript, List<Entity> end) {}

  /** The outcome of a search that has exhausted its bounds. */
  record Result(
      String title,
      Set<Fingerprint> states,
      long transitions,
      int depth,
      long millis,
      Map<Violation, Counterexample> violations) {
    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "%s: %,d states, %,d transitions, depth %d, %,d ms, found %s",
          title,
          states.size(),
          transitions,
          depth,
          millis,
          violations.keySet());
    }
  }

  /** The choices that lead to a state: the index of the last step, and the path before it. */
  private record Path(Path before, int step, int length) {
    Path then(int next) {
      return new Path(this, next, length + 1);
    }
  }

  private record State(Model<?> model, Scenario.Checkpoint cluster, Path path) {}

  private final Model<?> initial;
  private final int maxStates;
  private final Map<String, ScenarioWords> parsed = new HashMap<>();
  private final Set<Fingerprint> seen = new HashSet<>();
  private final Queue<State> queue = new ArrayDeque<>();
  private final Map<Violation, Counterexample> violations = new EnumMap<>(Violation.class);
  private boolean merges = true;
  private long transitions;

  /** Prepares a search, which fails if it finds more than {@code maxStates}. */
  Search(Model<?> initial, int maxStates) {
    this.initial = initial;
    this.maxStates = maxStates;
  }

  /** Visits every path of at most the given length, even if it leads to a known state. */
  Result runWithoutMerging(int maxDepth) {
    merges = false;
    return run(maxDepth);
  }

  /** Visits all states. */
  Result run() {
    return run(Integer.MAX_VALUE);
  }

  /** Visits the states that at most the given number of steps lead to. */
  Result run(int maxDepth) {
    long startNanos = System.nanoTime();
    Execution execution = new Execution(parsed);
    visit(setUp(execution), execution.checkpoint(), new Path(null, 0, 0), new IdentityHashMap<>());
    int depth = 0;
    for (State state = queue.poll(); state != null; state = queue.poll()) {
      depth = state.path().length();
      if (depth < maxDepth) {
        expand(state);
      }
    }
    long millis = (System.nanoTime() - startNanos) / 1_000_000;
    return new Result(title(), seen, transitions, depth, millis, violations);
  }

  private String title() {
    return initial.name() + ", " + initial.bounds;
  }

  private Model<?> setUp(Execution execution) {
    Model<?> model = initial.copy();
    model.attach(execution);
    execution.apply("clock 1");
    model.setUp();
    return model;
  }

  private void expand(State state) {
    Scenario restored = new Scenario(state.cluster());
    IdentityHashMap<Entity, StateHasher> hashed = new IdentityHashMap<>();
    int count = 1;
    for (int i = 0; i < count; i++) {
      Execution execution = new Execution(parsed, state.cluster(), restored);
      Model<?> model = state.model().copy();
      model.attach(execution);
      List<Step> steps = model.steps();
      count = steps.size();
      Path path = state.path().then(i);
      if (count > 0 && take(steps.get(i), model, execution, path)) {
        visit(model, execution.checkpoint(), path, hashed);
      }
    }
  }

  /** Takes a step, and returns whether the search continues from its result. */
  private boolean take(Step step, Model<?> model, Execution execution, Path path) {
    transitions++;
    try {
      step.action().run();
      model.check();
      return !execution.isDiscarded();
    } catch (Execution.Violated e) {
      if (!violations.containsKey(e.violation)) {
        String transcript = new Scenario().continueWith(commands(path, e.getMessage()));
        violations.put(
            e.violation,
            new Counterexample(path.length(), transcript, execution.checkpoint().entities()));
      }
      return false;
    } catch (RuntimeException e) {
      throw new AssertionError("a step failed:\n" + commands(path, e.toString()), e);
    }
  }

  private void visit(
      Model<?> model,
      Scenario.Checkpoint cluster,
      Path path,
      IdentityHashMap<Entity, StateHasher> hashed) {
    StateHasher hasher = StateHasher.of(model);
    for (Entity entity : cluster.entities()) {
      // No decision reads these, so they do not make two states differ.
      if (!(entity instanceof Incident || entity instanceof Availability)) {
        // The successors of a state share most of their entities.
        hasher.addAll(hashed.computeIfAbsent(entity, StateHasher::of));
      }
    }
    if (seen.add(hasher.finish()) || !merges) {
      if (seen.size() > maxStates) {
        throw new AssertionError(
            title() + ": the search is incomplete, because it exceeds " + maxStates + " states");
      }
      model.attach(null);
      queue.add(new State(model, cluster, path));
    }
  }

  /** Repeats a path whose last step fails, and returns its commands below a heading. */
  private String commands(Path path, String heading) {
    Execution execution = new Execution(parsed);
    try {
      repeat(path, execution);
    } catch (RuntimeException expected) {
      // The heading describes this failure.
    }
    return "# " + heading + "\n\n" + execution.commands();
  }

  private Model<?> repeat(Path path, Execution execution) {
    if (path.length() == 0) {
      return setUp(execution);
    }
    Model<?> model = repeat(path.before(), execution);
    Step step = model.steps().get(path.step());
    execution.comment(step.subject() + " " + step.text() + ".");
    step.action().run();
    return model;
  }
}
