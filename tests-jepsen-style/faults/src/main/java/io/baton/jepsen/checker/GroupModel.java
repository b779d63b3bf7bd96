package io.baton.jepsen.checker;

import java.util.Optional;

/**
 * Models a group without members as a register that supports create, compare-and-set of the TTL,
 * delete and read.
 *
 * <p>If the outcome of a write is unknown, so is its revision, until a read returns the TTL of that
 * write. Clients base conditional updates only on revisions that they have received in a response,
 * so a conditional update never refers to a revision that is still unknown.
 */
public final class GroupModel implements SequentialModel<GroupModel.State, GroupAction> {
  /**
   * The state of the register.
   *
   * @param ttlMillis the group's TTL, or 0 if the group does not exist
   * @param revision the group's spec revision, or 0 if it is not known yet
   * @param floor the highest revision seen so far; every later revision is greater
   */
  public record State(long ttlMillis, long revision, long floor) {
    static final State NONE = new State(0, 0, 0);

    boolean exists() {
      return ttlMillis != 0;
    }

    /** Returns whether {@code seen} can be the revision of this state. */
    boolean canHaveRevision(long seen) {
      return revision == 0 ? seen > floor : seen == revision;
    }

    State seenAt(long seen) {
      return new State(ttlMillis, seen, seen);
    }

    State written(long ttl, long at) {
      return new State(ttl, at, at == 0 ? floor : at);
    }

    State deleted() {
      return new State(0, 0, floor);
    }
  }

  @Override
  public State initial() {
    return State.NONE;
  }

  @Override
  public Optional<State> step(State state, GroupAction action, boolean open) {
    if (action instanceof GroupAction.Create create) {
      return create(state, create, open);
    }
    if (action instanceof GroupAction.Update update) {
      return update(state, update, open);
    }
    if (action instanceof GroupAction.Delete delete) {
      boolean fits = open || delete.done() == state.exists();
      return fits ? Optional.of(state.deleted()) : Optional.empty();
    }
    return open ? Optional.of(state) : read(state, (GroupAction.Read) action);
  }

  private static Optional<State> create(State state, GroupAction.Create create, boolean open) {
    if (open) {
      return Optional.of(state.exists() ? state : state.written(create.ttlMillis(), 0));
    }
    if (create.revision() == 0) {
      return state.exists() ? Optional.of(state) : Optional.empty();
    }
    return !state.exists() && create.revision() > state.floor()
        ? Optional.of(state.written(create.ttlMillis(), create.revision()))
        : Optional.empty();
  }

  private static Optional<State> update(State state, GroupAction.Update update, boolean open) {
    boolean revisionMatches = update.ifRevision() == 0 || state.revision() == update.ifRevision();
    boolean applies = state.exists() && revisionMatches;
    if (open) {
      return Optional.of(applies ? state.written(update.ttlMillis(), 0) : state);
    }
    if (update.revision() == 0) {
      return applies ? Optional.empty() : Optional.of(state);
    }
    return applies && update.revision() > state.floor()
        ? Optional.of(state.written(update.ttlMillis(), update.revision()))
        : Optional.empty();
  }

  private static Optional<State> read(State state, GroupAction.Read read) {
    if (read.revision() == 0) {
      return state.exists() ? Optional.empty() : Optional.of(state);
    }
    return state.ttlMillis() == read.ttlMillis() && state.canHaveRevision(read.revision())
        ? Optional.of(state.seenAt(read.revision()))
        : Optional.empty();
  }
}
