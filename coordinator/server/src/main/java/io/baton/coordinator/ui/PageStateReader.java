package io.baton.coordinator.ui;

import io.baton.coordinator.rpc.InProcessApi;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.health.problem.GroupFacts;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemFacts;
import io.baton.health.problem.Problems;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.JobRecord;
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

  /** The interval between periodic reads, as a multiple of the time that the last one took. */
  private static final int READ_INTERVAL_FACTOR = 50;

  private static final long MAX_READ_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** A serialized row, and what it was made from. */
  private record Row(GroupFacts facts, List<Problem> problems, String json) {}

  private final LocalStateReader reader;

  private final RecentIncidents incidents = new RecentIncidents();
  private final PageDrains drains;
  private final LeaderStatus leader = new LeaderStatus();
  private final Set<String> changed = new HashSet<>();

  /** The facts of each group. Their members include those that are gone. */
  private final SortedMap<String, GroupFacts> groups = new TreeMap<>();

  private Map<String, Row> rows = Map.of();
  private long processedRevision;
  private long fullReadDueNanos = System.nanoTime();
  private long incidentsDueNanos = System.nanoTime();

  PageStateReader(InProcessApi api, GroupScope scope, long revision) {
    this.reader = new LocalStateReader(api, scope);

    this.processedRevision = revision;
    this.drains = new PageDrains(processedRevision);
  }

  /**
   * Returns the current state. If a call fails, the next one catches up.
   *
   * @param latest the leader's status without the groups, or else this coordinator's
   */
  PageState next(HelloResponse own, GetStatusResponse latest) {
    processEventsUpTo(own.getRevision());
    if (changed.size() > MAX_INCREMENTAL_GROUPS || System.nanoTime() - fullReadDueNanos >= 0) {
      readAll();
    } else {
      changed.forEach(this::readGroup);
      readNewestIncidents();
    }
    changed.clear();
    GetStatusResponse status = leader.bridge(latest);
    Problems problems = problems(status);
    List<Problem> ofCluster = new ArrayList<>(problems.ofCluster());
    leader.gap(status).ifPresent(ofCluster::add);
    return new PageState(
        PageJson.cluster(own, status, ofCluster, System.currentTimeMillis()),
        rows(problems),
        incidents.serialize(groups),
        PageJson.of(incidents.extent()),
        drains.read(status, groups.values(), revision -> reader.events(revision, true)),
        PageJson.of(PageLocks.read(reader::locks)),
        silentMillis());
  }

  private Problems problems(GetStatusResponse status) {
    GetStatusResponse.Builder complete = status.toBuilder();
    List<JobRecord> jobs = new ArrayList<>();
    for (GroupFacts group : groups.values()) {
      complete.addGroups(group.group()).addAllMembers(group.members());
      jobs.addAll(group.problemJobs());
    }
    return Problems.of(ProblemFacts.of(complete.build(), jobs));
  }

  /** Serializes the rows whose facts or problems have changed, and reuses the others. */
  private SortedMap<String, String> rows(Problems problems) {
    Map<String, Row> next = new HashMap<>();
    SortedMap<String, String> json = new TreeMap<>();
    groups.forEach((name, facts) -> {
      List<Problem> own = problems.ofGroup(name);
      Row row = rows.get(name);
      if (row == null || !row.facts().equals(facts) || !row.problems().equals(own)) {
        row = new Row(facts, own, PageJson.row(facts, own));
      }
      next.put(name, row);
      json.put(name, row.json());
    });
    rows = next;
    return json;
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
    drains.add(event);
    if (!event.getGroup().isEmpty()) {
      changed.add(event.getGroup());
    } else if (!event.getType().startsWith("SESSION_")) {
      fullReadDueNanos = System.nanoTime();
    }
  }

  private void readAll() {
    long startNanos = System.nanoTime();
    Map<String, List<Member>> members = new HashMap<>();
    reader.members(
        "",
        member ->
            members.computeIfAbsent(member.getGroup(), none -> new ArrayList<>()).add(member));
    Map<String, List<JobRecord>> jobs =
        reader.problemJobs("").stream().collect(Collectors.groupingBy(JobRecord::getGroup));
    SortedMap<String, GroupFacts> all = new TreeMap<>();
    reader.groups(group -> {
      List<Member> own = members.getOrDefault(group.getName(), List.of());
      List<JobRecord> ownJobs = jobs.getOrDefault(group.getName(), List.of());
      all.put(group.getName(), new GroupFacts(group, own, ownJobs));
    });
    incidents.replace(reader.incidents("", RecentIncidents.MAX_INCIDENTS));
    groups.clear();
    groups.putAll(all);
    fullReadDueNanos = nextReadDueNanos(startNanos);
  }

  private void readNewestIncidents() {
    long startNanos = System.nanoTime();
    if (startNanos - incidentsDueNanos >= 0) {
      incidents.merge(reader.incidents("", RecentIncidents.NEWEST));
      incidentsDueNanos = nextReadDueNanos(startNanos);
    }
  }

  /** Returns when to repeat a periodic read that began at the given time, and has just ended. */
  private static long nextReadDueNanos(long startNanos) {
    long now = System.nanoTime();
    return now + Math.min(MAX_READ_INTERVAL_NANOS, READ_INTERVAL_FACTOR * (now - startNanos));
  }

  private void readGroup(String name) {
    try {
      List<Member> members = new ArrayList<>();
      reader.members(name, members::add);
      List<JobRecord> jobs = reader.problemJobs(name);
      groups.put(name, new GroupFacts(reader.group(name), members, jobs));
      incidents.merge(reader.incidents(name, RecentIncidents.NEWEST));
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
        throw e;
      }
      groups.remove(name);
    }
  }

  private String silentMillis() {
    Map<String, Long> oldest = new HashMap<>();
    reader.leases(lease -> oldest.merge(lease.getGroup(), lease.getRenewedMillisAgo(), Math::max));
    return groups.keySet().stream()
        .map(name -> oldest.getOrDefault(name, -1L).toString())
        .collect(Collectors.joining(",", "[", "]"));
  }
}
