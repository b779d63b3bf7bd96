package io.baton.cli.cluster;

import io.baton.cli.doctor.ClientFacts;
import io.baton.cli.doctor.ClusterFacts;
import io.baton.cli.doctor.ClusterRoster;
import io.baton.cli.doctor.ContactFailure;
import io.baton.cli.doctor.ContactResult;
import io.baton.cli.doctor.CoordinatorFacts;
import io.baton.connection.internal.ConnectionPool;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Deadline;
import io.baton.operator.internal.Endpoint;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.JobRecord;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Collects the facts for {@code baton doctor}, without evaluating them. It queries the configured
 * endpoints, then the other coordinators that the endpoints report, then the leader. The requests
 * of each step run in parallel, so unresponsive coordinators cost one timeout per step. Not
 * thread-safe.
 */
public final class FactCollector implements AutoCloseable {
  /**
   * How long to wait for a leader, so that an election in progress is not reported as a finding.
   */
  private static final Duration ELECTION_WAIT = Duration.ofSeconds(2);

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

  private final ConnectionPool channels;
  private final SingleEndpointClient endpointClient;
  private final Duration timeout;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("survey").factory());

  private record Leader(HostPort endpoint, GetStatusResponse status) {}

  /** Creates a collector without opening a connection. The timeout applies to each call. */
  public FactCollector(Credentials credentials, Duration timeout) {
    this.channels = new ConnectionPool(credentials);
    this.endpointClient = new SingleEndpointClient(channels, credentials, timeout);
    this.timeout = timeout;
  }

  /**
   * Collects the facts. Blocks for about two seconds if the cluster is healthy.
   *
   * @param statusCompleter adds the groups and members that did not fit into the leader's first
   *     status response
   * @param problemJobReader reads the jobs that need attention from the leader
   */
  public ClusterFacts facts(
      ClientFacts client,
      BiFunction<HostPort, GetStatusResponse, GetStatusResponse> statusCompleter,
      BiFunction<HostPort, GetStatusResponse, List<JobRecord>> problemJobReader) {
    ClusterRoster first = ClusterRoster.of(contacts(List.of(), client.endpoints()));
    ClusterRoster asked = contactRemaining(first);
    Optional<Leader> leader = leader(asked);
    List<Long> roundMicros =
        leader.map(found -> endpointClient.roundMicros(found.endpoint())).orElse(List.of());
    ClusterRoster roster =
        leader
            .map(found -> statusCompleter.apply(found.endpoint(), found.status()))
            .map(status ->
                contactRemaining(new ClusterRoster(asked.contacts(), Optional.of(status))))
            .orElse(asked);
    List<JobRecord> jobs =
        leader
            .map(found -> problemJobReader.apply(found.endpoint(), found.status()))
            .orElse(List.of());
    return new ClusterFacts(Instant.now(), client, roster, examineAll(roster), roundMicros, jobs);
  }

  /**
   * Returns the roster after contacting the coordinators of its status that were not contacted yet.
   */
  private ClusterRoster contactRemaining(ClusterRoster roster) {
    List<String> addresses =
        roster.coordinators().stream()
            .map(Coordinator::getApiAddress)
            .filter(address -> !address.isEmpty())
            .toList();
    return new ClusterRoster(contacts(roster.contacts(), addresses), roster.status());
  }

  private List<ContactResult> contacts(List<ContactResult> known, List<String> addresses) {
    List<String> remaining = new ArrayList<>(new LinkedHashSet<>(addresses));
    known.forEach(contact -> remaining.remove(contact.address()));
    List<ContactResult> all = new ArrayList<>(known);
    all.addAll(inParallel(remaining, endpointClient::contact));
    return all;
  }

  private Optional<Leader> leader(ClusterRoster roster) {
    // The leader comes first, so that the measured latency includes a relay only if it has to.
    String leaderId = roster.status().map(GetStatusResponse::getLeaderId).orElse("");
    List<HostPort> candidates =
        serving(roster)
            .sorted(Comparator.comparing(contact -> !contact.id().equals(leaderId)))
            .map(contact -> Endpoint.parse(contact.address()))
            .toList();
    Deadline deadline = Deadline.in(timeout.compareTo(ELECTION_WAIT) < 0 ? timeout : ELECTION_WAIT);
    while (true) {
      Optional<Leader> leader =
          inParallel(
                  candidates,
                  each -> endpointClient.leaderStatus(each).map(status -> new Leader(each, status)))
              .stream()
              .flatMap(Optional::stream)
              .findFirst();
      if (leader.isPresent() || candidates.isEmpty() || deadline.hasPassed()) {
        return leader;
      }
      deadline.sleep(RETRY_INTERVAL);
    }
  }

  private static Stream<ContactResult> serving(ClusterRoster roster) {
    return roster.responding().stream().filter(contact -> contact.status().isPresent());
  }

  /**
   * Examines each coordinator once, at any of its addresses. Coordinators that are still starting
   * are included, because they can report what they are waiting for.
   */
  private List<CoordinatorFacts> examineAll(ClusterRoster roster) {
    List<ContactResult> contacts =
        Stream.concat(
                serving(roster),
                roster.contacts().stream()
                    .filter(each -> each.failedWith(ContactFailure.Kind.STARTING)))
            .toList();
    Map<String, CoordinatorFacts> byId = new TreeMap<>();
    inParallel(
            contacts,
            contact ->
                endpointClient.examine(
                    contact,
                    roster.coordinator(contact.id()).map(Coordinator::getHttpAddress).orElse("")))
        .forEach(examination -> byId.putIfAbsent(examination.id(), examination));
    byId.remove("");
    return List.copyOf(byId.values());
  }

  private <A, R> List<R> inParallel(List<A> all, Function<A, R> call) {
    List<Future<R>> asked =
        all.stream().map(each -> threads.submit(() -> call.apply(each))).toList();
    List<R> results = new ArrayList<>();
    try {
      for (Future<R> future : asked) {
        results.add(future.get());
      }
      return results;
    } catch (InterruptedException interrupted) {
      throw ClusterClient.interrupted();
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof CommandFailure failure
          ? failure
          : new IllegalStateException(failed);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    channels.close();
  }
}
