package io.baton.coordinator.state;

import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.StoredResponse;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The first answers to commands that were taken, oldest first (rule 4). Those that found nothing to
 * do are among them: run again, they might undo what was changed since.
 */
final class ResponseCache {
  private static final Comparator<StoredResponse> OLDEST_FIRST =
      Comparator.<StoredResponse>comparingLong(stored -> stored.answer().revision())
          .thenComparingLong(StoredResponse::place)
          .thenComparing(StoredResponse::key);

  private final LinkedHashMap<Entity.Key, StoredResponse> byKey = new LinkedHashMap<>();
  private final Map<String, Client> clients = new HashMap<>();
  private @Nullable StoredResponse newest;

  /** One that says which answers it has. */
  private static final class Client {
    private final TreeMap<Long, StoredResponse> kept = new TreeMap<>();

    /** What it has said last is kept for longest. */
    private long answeredBelow;
  }

  @Nullable StoredResponse find(RequestId id) {
    return byKey.get(StoredResponse.keyOf(id.client(), id.sequence()));
  }

  /** Whether the client has said that it has the answer, which may be forgotten therefore. */
  boolean isAnswered(RequestId id) {
    return id.sequence() < answeredBelow(id.client());
  }

  private long answeredBelow(String client) {
    Client known = clients.get(client);
    return known == null ? 0 : known.answeredBelow;
  }

  /** An answer that is given now, from feature level 2 on. */
  StoredResponse next(RequestId id, Outcome.Applied answer, long atMillis) {
    // Its own answer nobody has: without it, nothing would tell a retry from a new command.
    long answeredBelow = Math.min(id.answeredBelow(), id.sequence());
    boolean sameRevision = newest != null && newest.answer().revision() == answer.revision();
    return new StoredResponse(
        id.client(),
        id.sequence(),
        answer,
        atMillis,
        newest != null && sameRevision ? newest.place() + 1 : 0,
        Math.max(answeredBelow, answeredBelow(id.client())));
  }

  void add(StoredResponse answer) {
    byKey.put(answer.key(), answer);
    newest = answer;
    if (answer.answeredBelow() > 0) {
      Client client = clients.computeIfAbsent(answer.client(), name -> new Client());
      client.kept.put(answer.sequence(), answer);
      client.answeredBelow = Math.max(client.answeredBelow, answer.answeredBelow());
    }
  }

  /** Those that a client has, as it says. */
  List<StoredResponse> answered(String client) {
    Client known = clients.get(client);
    return known == null
        ? List.of()
        : List.copyOf(known.kept.headMap(known.answeredBelow).values());
  }

  void remove(StoredResponse answer) {
    byKey.remove(answer.key());
    Client client = clients.get(answer.client());
    if (client != null) {
      client.kept.remove(answer.sequence());
      if (client.kept.isEmpty()) {
        clients.remove(answer.client());
      }
    }
  }

  /**
   * The oldest answer, if there are more than are always kept, and it was given before that time or
   * there are more than ever are.
   */
  @Nullable StoredResponse needless(long beforeMillis) {
    if (byKey.size() <= StateLimits.ANSWERS_KEPT) {
      return null;
    }
    StoredResponse oldest = byKey.values().iterator().next();
    return oldest.atMillis() < beforeMillis || byKey.size() > StateLimits.MOST_ANSWERS
        ? oldest
        : null;
  }

  /** Takes them in, in the order in which they were given. */
  void restore(Collection<StoredResponse> answers) {
    byKey.clear();
    clients.clear();
    answers.stream().sorted(OLDEST_FIRST).forEach(this::add);
  }

  /**
   * Puts them in the order that a restart would find: at feature level 1 some of one revision stand
   * in another.
   */
  void order() {
    restore(List.copyOf(byKey.values()));
  }

  @Nullable StoredResponse get(Entity.Key key) {
    return byKey.get(key);
  }

  Stream<StoredResponse> all() {
    return byKey.values().stream();
  }
}
