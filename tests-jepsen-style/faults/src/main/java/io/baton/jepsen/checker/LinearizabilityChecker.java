package io.baton.jepsen.checker;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the history of one object is linearizable: whether each operation can have taken
 * effect atomically at some point between its call and its response.
 *
 * <p>This is the search of Wing and Gong (1993) in Lowe's form (2017). Calls and responses are kept
 * in one list, ordered by time. An operation that is valid in the current state is removed from the
 * list, and is put back if the search reaches a dead end. A set of (linearized operations, state)
 * pairs prevents repeated work. Linearizability is compositional, so callers should check each
 * object separately, which keeps the search fast.
 *
 * <p>The search runs on the calling thread, and is bounded by a maximum number of visited states.
 */
public final class LinearizabilityChecker {
  /** The outcome of a search. */
  public enum Conclusion {
    /** A valid order exists. */
    LINEARIZABLE,
    /** No valid order exists. */
    BROKEN,
    /** The search reached its limit without a result. */
    UNDECIDED
  }

  /**
   * The result of a search.
   *
   * @param longestOrder the longest valid order that was found, if the history is not linearizable
   * @param stuck the operation whose response cannot be explained after that order, or null if the
   *     history is linearizable
   */
  public record SearchResult<A>(
      Conclusion conclusion, List<Operation<A>> longestOrder, @Nullable Operation<A> stuck) {
    public SearchResult {
      longestOrder = List.copyOf(longestOrder);
    }
  }

  private LinearizabilityChecker() {}

  /**
   * Checks the history of one object.
   *
   * @param maxStates the number of visited states after which the search gives up
   */
  public static <S, A> SearchResult<A> check(
      SequentialModel<S, A> model, List<Operation<A>> history, int maxStates) {
    return new Search<>(model, history, maxStates).run();
  }

  /**
   * A node of the linked list from which operations are removed and into which they are put back.
   */
  private static class ListNode<A> {
    @Nullable Entry<A> after;
  }

  /** A call or a response. */
  private static final class Entry<A> extends ListNode<A> {
    final int id;
    final Operation<A> operation;
    final boolean call;
    @Nullable Entry<A> response;
    @Nullable ListNode<A> before;

    Entry(int id, Operation<A> operation, boolean call) {
      this.id = id;
      this.operation = operation;
      this.call = call;
    }

    long nanos() {
      return call ? operation.calledNanos() : operation.returnedNanos();
    }

    void unlink() {
      if (before != null) {
        before.after = after;
      }
      if (after != null) {
        after.before = before;
      }
    }

    void link() {
      if (before != null) {
        before.after = this;
      }
      if (after != null) {
        after.before = this;
      }
    }
  }

  private record Visited<S>(BitSet linearized, S state) {}

  private record BacktrackPoint<S, A>(Entry<A> call, S before) {}

  private static final class Search<S, A> {
    private final SequentialModel<S, A> model;
    private final int maxStates;
    private final ListNode<A> head;
    private final Set<Visited<S>> visited = new HashSet<>();
    private final Deque<BacktrackPoint<S, A>> steps = new ArrayDeque<>();
    private final BitSet linearized = new BitSet();
    private int remainingCompleted;
    private List<Operation<A>> longestOrder = List.of();
    private @Nullable Operation<A> stuck;
    private S state;

    Search(SequentialModel<S, A> model, List<Operation<A>> history, int maxStates) {
      this.model = model;
      this.maxStates = maxStates;
      this.head = list(history);
      this.state = model.initial();
      this.remainingCompleted = (int) history.stream().filter(o -> !o.isOpen()).count();
    }

    private static <A> ListNode<A> list(List<Operation<A>> history) {
      List<Entry<A>> entries = new ArrayList<>();
      for (int i = 0; i < history.size(); i++) {
        Entry<A> call = new Entry<>(i, history.get(i), true);
        call.response = new Entry<>(i, history.get(i), false);
        entries.add(call);
        entries.add(call.response);
      }
      // Calls sort before responses with the same time, so that such operations count as
      // concurrent.
      entries.sort(
          Comparator.comparingLong((Entry<A> e) -> e.nanos())
              .thenComparingInt(e -> e.call ? 0 : 1));
      ListNode<A> head = new ListNode<>();
      ListNode<A> last = head;
      for (Entry<A> entry : entries) {
        last.after = entry;
        entry.before = last;
        last = entry;
      }
      return head;
    }

    SearchResult<A> run() {
      Entry<A> entry = head.after;
      while (remainingCompleted > 0 && entry != null) {
        if (visited.size() > maxStates) {
          return new SearchResult<>(Conclusion.UNDECIDED, longestOrder, stuck);
        }
        if (entry.call) {
          entry = tryLinearize(entry) ? head.after : entry.after;
        } else {
          recordDeadEnd(entry);
          if (steps.isEmpty()) {
            return new SearchResult<>(Conclusion.BROKEN, longestOrder, stuck);
          }
          entry = backtrack().after;
        }
      }
      return new SearchResult<>(Conclusion.LINEARIZABLE, List.of(), null);
    }

    /**
     * Linearizes the operation if it is valid in the current state and leads to a state that was
     * not visited yet.
     */
    private boolean tryLinearize(Entry<A> call) {
      Operation<A> operation = call.operation;
      Optional<S> next = model.step(state, operation.action(), operation.isOpen());
      if (next.isEmpty()) {
        return false;
      }
      linearized.set(call.id);
      if (!visited.add(new Visited<>((BitSet) linearized.clone(), next.get()))) {
        linearized.clear(call.id);
        return false;
      }
      steps.push(new BacktrackPoint<>(call, state));
      state = next.get();
      remainingCompleted -= operation.isOpen() ? 0 : 1;
      call.unlink();
      responseOf(call).unlink();
      return true;
    }

    private Entry<A> backtrack() {
      BacktrackPoint<S, A> step = steps.pop();
      Entry<A> call = step.call();
      state = step.before();
      remainingCompleted += call.operation.isOpen() ? 0 : 1;
      linearized.clear(call.id);
      responseOf(call).link();
      call.link();
      return call;
    }

    private static <A> Entry<A> responseOf(Entry<A> call) {
      Entry<A> response = call.response;
      if (response == null) {
        throw new IllegalStateException("call has no matching response");
      }
      return response;
    }

    private void recordDeadEnd(Entry<A> response) {
      if (stuck == null || steps.size() > longestOrder.size()) {
        List<Operation<A>> order = new ArrayList<>();
        steps.descendingIterator().forEachRemaining(s -> order.add(s.call().operation));
        longestOrder = order;
        stuck = response.operation;
      }
    }
  }
}
