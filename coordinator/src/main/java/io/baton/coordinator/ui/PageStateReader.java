package io.baton.coordinator.ui;

import io.baton.coordinator.rpc.InProcessApi;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.ListCoordinatorsResponse;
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
 * Builds successive {@link PageState}s, which all subscribers with the same scope share. It follows
 * the history to find the groups that have changed and reads only those again. It also rereads all
 * groups periodically, to pick up changes that have no event, such as the successful run of a job.
 * Not thread-safe; calls block.
 */
final class PageStateReader {
  /** The number of changed groups above which it is cheaper to read all groups. */
  private static final int MAX_INCREMENTAL_GROUPS = 200;

  /** The interval between periodic full reads, as a multiple of the time that the last one took. */
  private static final int FULL_READ_INTERVAL_FACTOR = 50;

  private static final long MAX_FULL_READ_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final LocalStateReader reader;

  private final RecentHandovers handovers;
  private final Set<String> changed = new HashSet<>();
  private SortedMap<String, String> rows = new TreeMap<>();
  private GetStatusResponse status = GetStatusResponse.getDefaultInstance();
  private long processedRevision;
  private long fullReadDueNanos = System.nanoTime();

  PageStateReader(InProcessApi api, GroupScope scope, long revision) {
    this.reader = new LocalStateReader(api, scope);

    this.processedRevision = revision;
    this.handovers = new RecentHandovers(processedRevision);
  }

  /** Returns the current state. If a call fails, the next one catches up. */
  PageState next(HelloResponse own, ListCoordinatorsResponse coordinators) {
    processEventsUpTo(own.getRevision());
    if (changed.size() > MAX_INCREMENTAL_GROUPS || System.nanoTime() - fullReadDueNanos >= 0) {
      readAll();
    } else if (!changed.isEmpty()) {
      rows = new TreeMap<>(rows);
      changed.forEach(this::readGroup);
    }
    changed.clear();
    handovers.readOlder(reader);
    String cluster = PageJson.cluster(own, status, coordinators, System.currentTimeMillis());
    return new PageState(
        cluster, rows, handovers.copy(), silentMillis(), handovers.isFullyLoaded());
  }

  private void processEventsUpTo(long revision) {
    while (processedRevision < revision) {
      ListEventsResponse page = reader.events(processedRevision + 1, false);
      if (page.getCompactedRevision() > processedRevision) {
        fullReadDueNanos = System.nanoTime();
      }
      page.getEventsList().forEach(this::onEvent);
      processedRevision =
          page.getNextRevision() == 0 ? page.getRevision() : page.getNextRevision() - 1;
    }
  }

  private void onEvent(Event event) {
    handovers.add(event);
    if (!event.getGroup().isEmpty()) {
      changed.add(event.getGroup());
    } else if (!event.getType().startsWith("SESSION_")) {
      fullReadDueNanos = System.nanoTime();
    }
  }

  private void readAll() {
    long startNanos = System.nanoTime();
    status = reader.status();
    Map<String, List<Member>> members = new HashMap<>();
    reader.members(
        "",
        member ->
            members.computeIfAbsent(member.getGroup(), none -> new ArrayList<>()).add(member));
    Map<String, List<JobRecord>> jobs =
        reader.problemJobs("").stream().collect(Collectors.groupingBy(JobRecord::getGroup));
    SortedMap<String, String> all = new TreeMap<>();
    reader.groups(
        group -> {
          List<Member> own = members.getOrDefault(group.getName(), List.of());
          List<JobRecord> ownJobs = jobs.getOrDefault(group.getName(), List.of());
          all.put(group.getName(), PageJson.row(group, own, ownJobs, System.currentTimeMillis()));
        });
    rows = all;
    long now = System.nanoTime();
    fullReadDueNanos =
        now
            + Math.min(
                MAX_FULL_READ_INTERVAL_NANOS, FULL_READ_INTERVAL_FACTOR * (now - startNanos));
  }

  private void readGroup(String name) {
    try {
      List<Member> members = new ArrayList<>();
      reader.members(name, members::add);
      List<JobRecord> jobs = reader.problemJobs(name);
      rows.put(name, PageJson.row(reader.group(name), members, jobs, System.currentTimeMillis()));
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
        throw e;
      }
      rows.remove(name);
    }
  }

  private String silentMillis() {
    Map<String, Long> oldest = new HashMap<>();
    reader.leases(lease -> oldest.merge(lease.getGroup(), lease.getRenewedMillisAgo(), Math::max));
    return rows.keySet().stream()
        .map(name -> oldest.getOrDefault(name, -1L).toString())
        .collect(Collectors.joining(",", "[", "]"));
  }
}
