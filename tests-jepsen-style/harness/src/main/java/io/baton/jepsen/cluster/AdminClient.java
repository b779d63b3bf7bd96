package io.baton.jepsen.cluster;

import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.Endpoint;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListGroupsResponse;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.ListJobsResponse;
import io.baton.proto.v1.Page;
import io.baton.proto.v1.UpdateGroupRequest;
import io.baton.tls.Credentials;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An admin client for trials. Like the CLI, it finds the leader, and retries a command with the
 * same request id until the outcome is known, for up to a minute. Not thread-safe.
 */
public final class AdminClient implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Actor ACTOR = Actor.newBuilder().setName("trials").build();

  private final ClusterClient client;

  public AdminClient(Collection<String> endpoints) {
    this.client =
        new ClusterClient(
            endpoints.stream().map(Endpoint::parse).toList(),
            Credentials.ofThisProcess(),
            TIMEOUT,
            notice -> {});
  }

  /** Creates a group with the given TTL, and returns the revision of its creation. */
  public long create(String group, long ttlMillis) {
    return create(group, GroupSpec.newBuilder().setTtlMillis(ttlMillis).build());
  }

  /** Creates a group with the given spec, and returns the revision of its creation. */
  public long create(String group, GroupSpec spec) {
    return client
        .command((stub, id) ->
            stub.createGroup(
                CreateGroupRequest.newBuilder()
                    .setId(id)
                    .setActor(ACTOR)
                    .setName(group)
                    .setSpec(spec)
                    .build()))
        .getRevision();
  }

  /**
   * Sets a group's promote deadline, which moves no lease, and returns the revision of the change.
   */
  public long updatePromoteDeadline(String group, long promoteMillis) {
    return client
        .command((stub, id) ->
            stub.updateGroup(
                UpdateGroupRequest.newBuilder()
                    .setId(id)
                    .setActor(ACTOR)
                    .setName(group)
                    .setSpec(GroupSpec.newBuilder().setPromoteMillis(promoteMillis))
                    .build()))
        .getRevision();
  }

  /** Reads the cluster's status linearizably. */
  public GetStatusResponse status() {
    return client.read(false, stub -> stub.getStatus(GetStatusRequest.getDefaultInstance()));
  }

  /** Returns all groups by name. Each page is read linearizably. */
  public Map<String, Group> groups() {
    Map<String, Group> groups = new TreeMap<>();
    String next = "";
    do {
      String token = next;
      ListGroupsResponse page =
          client.read(
              false,
              stub ->
                  stub.listGroups(
                      ListGroupsRequest.newBuilder()
                          .setPage(Page.newBuilder().setToken(token))
                          .build()));
      page.getGroupsList().forEach(group -> groups.put(group.getName(), group));
      next = page.getNext();
    } while (!next.isEmpty());
    return groups;
  }

  /**
   * Returns all events from the given revision, or from the oldest retained event. The reads are
   * linearizable.
   */
  public List<Event> events(long fromRevision) {
    List<Event> events = new ArrayList<>();
    long next = fromRevision;
    do {
      ListEventsRequest request = ListEventsRequest.newBuilder().setFromRevision(next).build();
      ListEventsResponse page = client.read(false, stub -> stub.listEvents(request));
      events.addAll(page.getEventsList());
      next = page.getNextRevision();
    } while (next != 0);
    return events;
  }

  /**
   * Returns the run records of all jobs as they are stored, without the time of the read. Each page
   * is read linearizably.
   */
  public List<JobRecord> jobs() {
    List<JobRecord> jobs = new ArrayList<>();
    String next = "";
    do {
      ListJobsRequest request =
          ListJobsRequest.newBuilder().setPage(Page.newBuilder().setToken(next)).build();
      ListJobsResponse page = client.read(false, stub -> stub.listJobs(request));
      page.getJobsList().forEach(job -> jobs.add(job.toBuilder().clearAsOfMillis().build()));
      next = page.getNext();
    } while (!next.isEmpty());
    return jobs;
  }

  /** Returns the underlying client, for other requests. */
  public ClusterClient client() {
    return client;
  }

  @Override
  public void close() {
    client.close();
  }
}
