package io.baton.run.api;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which request of a member gets which of its slots. Requests are served in order, so a
 * shared one never overtakes an exclusive one that waits for the same slot. Not thread-safe.
 */
final class SlotQueue {
  /** The slot of a request that takes any. */
  static final int ANY = -1;

  /** A request's place in the queue, and later its hold on a slot. */
  static final class Ticket {
    private final int wanted;
    final boolean shared;
    private int slot = ANY;

    Ticket(int wanted, boolean shared) {
      this.wanted = wanted;
      this.shared = shared;
    }

    /** Returns the slot that was assigned, or {@link #ANY} while the request waits. */
    int slot() {
      return slot;
    }

    boolean accepts(int offered) {
      return wanted == ANY || wanted == offered;
    }
  }

  private final Set<Ticket> waiting = new LinkedHashSet<>();
  private final Map<Integer, List<Ticket>> holders = new HashMap<>();

  void add(Ticket ticket) {
    waiting.add(ticket);
  }

  /** Ends the ticket's wait or hold. */
  void remove(Ticket ticket) {
    waiting.remove(ticket);
    holders.computeIfPresent(
        ticket.slot, (slot, all) -> all.remove(ticket) && all.isEmpty() ? null : all);
  }

  /** Frees the ticket's slot, and makes it wait ahead of all others. */
  void putBack(Ticket ticket) {
    remove(ticket);
    ticket.slot = ANY;
    List<Ticket> others = List.copyOf(waiting);
    waiting.clear();
    waiting.add(ticket);
    waiting.addAll(others);
  }

  boolean hasWaiters() {
    return !waiting.isEmpty();
  }

  boolean hasHolders() {
    return !holders.isEmpty();
  }

  /**
   * Assigns the slots on which work may begin, lowest first, and returns the tickets that got one.
   */
  List<Ticket> assign(List<Integer> offered) {
    List<Ticket> served = new ArrayList<>();
    Set<Integer> reserved = new HashSet<>();
    for (Ticket ticket : waiting) {
      List<Integer> candidates = offered.stream().filter(ticket::accepts).toList();
      ticket.slot =
          candidates.stream()
              .filter(slot -> !reserved.contains(slot) && admits(slot, ticket))
              .findFirst()
              .orElse(ANY);
      if (ticket.slot == ANY) {
        reserved.addAll(candidates);
      } else {
        holders.computeIfAbsent(ticket.slot, slot -> new ArrayList<>()).add(ticket);
        served.add(ticket);
      }
      if (reserved.size() == offered.size()) {
        break;
      }
    }
    served.forEach(waiting::remove);
    return served;
  }

  private boolean admits(int slot, Ticket ticket) {
    List<Ticket> current = holders.get(slot);
    return current == null || (ticket.shared && current.get(0).shared);
  }
}
