package io.baton.coordinator.ui;

import io.baton.coordinator.rpc.InProcessApi;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.proto.v1.Member;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Builds successive {@link PageState}s, which all subscribers share. It follows the history to find the groups that have changed and reads only those again. It also rereads all groups periodically, to pick up changes that have no event. Not thread-safe; calls block.
 */
final class PageStateReader {
  /**
   * The number of changed groups above which it is cheaper to read all groups.
   */
  private static final int MOST_SINGLE_GROUPS = 200;

  /**
   * The interval between periodic full reads, as a multiple of the time that the last one took.
   */
  private static final int REST = 50;

  private static final long LONGEST_REST_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final LocalStateReader lists;
  private final LeaderForwarder leader;
  private final RecentHandovers handovers;
  private final Set<String> changed = new HashSet<>();
  private SortedMap<String, String> rows = new TreeMap<>();
  private GetStatusResponse status = GetStatusResponse.getDefaultInstance();
  private long followed;
  private long allDueNanos = System.nanoTime();

  PageStateReader(InProcessApi api, LeaderForwarder leader) {
    this.lists = new LocalStateReader(api);
    this.leader = leader;
    this.followed = leader.hello().getRevision();
    this.handovers = new RecentHandovers(followed);
  }

  /**
   * Returns the current state. If a call fails, the next one catches up.
   */
  PageState next() {
    HelloResponse own = leader.hello();
    follow(own.getRevision());
    if (changed.size() > MOST_SINGLE_GROUPS || System.nanoTime() - allDueNanos >= 0) {
      readAll();
    } else if (!changed.isEmpty()) {
      rows = new TreeMap<>(rows);
      changed.forEach(this::read);
    }
    changed.clear();
    handovers.readOlder(lists);
    String cluster =
        PageJson.cluster(own, status, leader.coordinators(own), System.currentTimeMillis());
    return new PageState(cluster, rows, handovers.copy(), silentMillis(), handovers.isRead());
  }

  private void follow(long revision) {
    while (followed < revision) {
      ListEventsResponse page = lists.events(followed + 1, false);
      if (page.getCompactedRevision() > followed) {
        allDueNanos = System.nanoTime();
      }
      page.getEventsList().forEach(this::note);
      followed = page.getNextRevision() == 0 ? page.getRevision() : page.getNextRevision() - 1;
    }
  }

  private void note(Event event) {
    handovers.add(event);
    if (!event.getGroup().isEmpty()) {
      changed.add(event.getGroup());
    } else if (!event.getType().startsWith("SESSION_")) {
      allDueNanos = System.nanoTime();
    }
  }

  private void readAll() {
    long began = System.nanoTime();
    status = lists.status();
    Map<String, List<Member>> members = new HashMap<>();
    lists.members(
        "", one -> members.computeIfAbsent(one.getGroup(), none -> new ArrayList<>()).add(one));
    SortedMap<String, String> all = new TreeMap<>();
    lists.groups(
        group -> {
          List<Member> own = members.getOrDefault(group.getName(), List.of());
          all.put(group.getName(), PageJson.row(group, own, System.currentTimeMillis()));
        });
    rows = all;
    long now = System.nanoTime();
    allDueNanos = now + Math.min(LONGEST_REST_NANOS, REST * (now - began));
  }

  private void read(String name) {
    try {
      List<Member> members = new ArrayList<>();
      lists.members(name, members::add);
      rows.put(name, PageJson.row(lists.group(name), members, System.currentTimeMillis()));
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
        throw e;
      }
      rows.remove(name);
    }
  }

  private String silentMillis() {
    Map<String, Long> oldest = new HashMap<>();
    lists.leases(lease -> oldest.merge(lease.getGroup(), lease.getRenewedMillisAgo(), Math::max));
    return rows.keySet().stream()
        .map(name -> oldest.getOrDefault(name, -1L).toString())
        .collect(Collectors.joining(",", "[", "]"));
  }
}
