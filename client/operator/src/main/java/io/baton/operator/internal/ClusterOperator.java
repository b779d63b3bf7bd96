package io.baton.operator.internal;

import io.baton.connection.internal.ConnectionPool;
import io.baton.operator.AccessAdmin;
import io.baton.operator.ClusterAdmin;
import io.baton.operator.Drain;
import io.baton.operator.EventHistory;
import io.baton.operator.FailoverAdmin;
import io.baton.operator.GroupAdmin;
import io.baton.operator.JobAdmin;
import io.baton.operator.Operator;
import io.baton.operator.ReplicaAdmin;
import io.baton.operator.Switchover;
import io.baton.operator.internal.handover.HandoverControl;
import io.baton.operator.internal.handover.HostCheck;
import io.baton.operator.internal.handover.MoveWait;
import io.baton.operator.internal.handover.RunningDrain;
import io.baton.operator.internal.handover.RunningSwitchover;
import io.baton.operator.internal.handover.ZoneCheck;
import io.baton.proto.v1.AbortHandoverRequest;
import io.baton.proto.v1.AbortHandoverResponse;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ForceHandoverRequest;
import io.baton.proto.v1.ForceHandoverResponse;
import io.baton.proto.v1.ForgetAbsentRequest;
import io.baton.proto.v1.ForgetAbsentResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.GroupToApply;
import io.baton.proto.v1.LockClaim;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Implements {@link Operator} with a {@link ClusterClient}. That client is not thread-safe, so a
 * shared operator keeps one for each thread.
 */
public final class ClusterOperator implements Operator {
  private final Supplier<ClusterClient> clients;
  private final String actorName;

  private ClusterOperator(Supplier<ClusterClient> clients, String actorName) {
    this.clients = clients;
    this.actorName = actorName;
  }

  /** Returns an operator that uses the given client. Only the client's thread may call it. */
  public static Operator usingClient(ClusterClient cluster, String actorName) {
    return new ClusterOperator(() -> cluster, actorName);
  }

  /**
   * Returns a thread-safe operator. Each calling thread gets its own client, and the clients share
   * their connections.
   */
  public static Operator shared(
      List<HostPort> endpoints,
      Credentials credentials,
      Duration timeout,
      Consumer<String> notices,
      String actorName) {
    ConnectionPool channels = new ConnectionPool(credentials);
    ThreadLocal<ClusterClient> perThread =
        ThreadLocal.withInitial(() -> new ClusterClient(endpoints, channels, timeout, notices));
    return new ClusterOperator(perThread::get, actorName);
  }

  @Override
  public GroupAdmin groups() {
    return new GroupAdminClient(clients, this::withActor);
  }

  @Override
  public FailoverAdmin failovers() {
    return new FailoverAdminClient(clients, this::withActor);
  }

  @Override
  public ReplicaAdmin replicas() {
    return new ReplicaAdminClient(clients, this::withActor);
  }

  @Override
  public EventHistory history() {
    return new EventHistoryClient(clients);
  }

  @Override
  public JobAdmin jobs() {
    return new JobAdminClient(clients, this::withActor);
  }

  @Override
  public ClusterAdmin cluster() {
    return new ClusterAdminClient(clients, this::withActor);
  }

  @Override
  public AccessAdmin access() {
    return new AccessAdminClient(clients, this::withActor);
  }

  @Override
  public GetStatusResponse status() {
    return new PagedLister(clients.get(), false).status();
  }

  @Override
  public GetStatusResponse localStatus() {
    return new PagedLister(clients.get(), true).status();
  }

  @Override
  public List<LockClaim> locks(String group) {
    return new PagedLister(clients.get(), false).locks(group).getClaimsList();
  }

  @Override
  public Switchover switchover(SwitchoverRequest request) {
    Deadline sent = Deadline.in(Duration.ZERO);
    MoveWait.requireSupport(clients.get());
    SwitchoverRequest requestWithActor =
        request.toBuilder().setActor(withActor(request.getActor())).build();
    Optional<SwitchoverResponse> forced =
        request.getForce() ? control().forcePending(requestWithActor) : Optional.empty();
    return new RunningSwitchover(
        clients, request, sent, forced.orElseGet(() -> send(requestWithActor)));
  }

  private SwitchoverResponse send(SwitchoverRequest request) {
    return clients
        .get()
        .command((stub, id) -> stub.switchover(request.toBuilder().setId(id).build()));
  }

  @Override
  public ForceHandoverResponse forceHandovers(ForceHandoverRequest request) {
    return control().force(request.getSelector(), withActor(request.getActor()));
  }

  @Override
  public AbortHandoverResponse abortHandovers(AbortHandoverRequest request) {
    return control().abort(request.getSelector(), withActor(request.getActor()));
  }

  private HandoverControl control() {
    return new HandoverControl(clients.get());
  }

  @Override
  public Drain drain(DrainRequest request) {
    return startDrain(request);
  }

  @Override
  public Drain forceDrain(DrainRequest request) {
    RunningDrain drain = startDrain(request);
    drain.force();
    return drain;
  }

  private RunningDrain startDrain(DrainRequest request) {
    Deadline sent = Deadline.in(Duration.ZERO);
    MoveWait.requireSupport(clients.get());
    DrainRequest requestWithActor =
        request.toBuilder().setUndrain(false).setActor(withActor(request.getActor())).build();
    return new RunningDrain(clients, requestWithActor, sent, send(requestWithActor));
  }

  @Override
  public AbortHandoverResponse abortDrain(DrainRequest request) {
    // Undraining also withdraws requests, but aborting first counts them and records the reason.
    int aborted =
        control()
            .abort(HandoverControl.selector(request), withActor(request.getActor()))
            .getAborted();
    return AbortHandoverResponse.newBuilder()
        .setRevision(undrain(request).getRevision())
        .setAborted(aborted)
        .build();
  }

  @Override
  public String verifyHost(String host) {
    return HostCheck.verify(host, new PagedLister(clients.get(), false).members(""));
  }

  @Override
  public void verifyZone(String zone) {
    ZoneCheck.verify(zone, groups().members(""), status().getGroupsList());
  }

  @Override
  public DrainResponse undrain(DrainRequest request) {
    return send(request.toBuilder().setUndrain(true).clearMillis().build());
  }

  @Override
  public DryRunResult previewDrain(DrainRequest request) {
    DrainRequest drain = request.toBuilder().setUndrain(false).build();
    return clients.get().read(false, stub -> stub.previewDrain(drain));
  }

  @Override
  public ForgetAbsentResponse forgetAbsent(ForgetAbsentRequest request) {
    ForgetAbsentRequest.Builder complete =
        request.toBuilder().setActor(withActor(request.getActor()));
    return request.getDryRun()
        ? clients.get().dryRun((stub, id) -> stub.forgetAbsent(complete.setId(id).build()))
        : clients.get().command((stub, id) -> stub.forgetAbsent(complete.setId(id).build()));
  }

  private DrainResponse send(DrainRequest request) {
    DrainRequest requestWithActor =
        request.toBuilder().setActor(withActor(request.getActor())).build();
    return clients
        .get()
        .command((stub, id) -> stub.drain(requestWithActor.toBuilder().setId(id).build()));
  }

  @Override
  public Map<String, AppliedGroup> apply(Map<String, GroupSpec> groups) {
    Map<String, AppliedGroup> planned = apply(groups, GroupStore.Mode.TRY, group -> 0);
    return apply(
        groups,
        GroupStore.Mode.STORE,
        group -> planned.getOrDefault(group, AppliedGroup.getDefaultInstance()).getSpecRevision());
  }

  private Map<String, AppliedGroup> apply(
      Map<String, GroupSpec> groups, GroupStore.Mode mode, ToLongFunction<String> revision) {
    List<GroupToApply> wanted =
        groups.entrySet().stream()
            .map(group ->
                GroupToApply.newBuilder()
                    .setName(group.getKey())
                    .setSpec(group.getValue())
                    .setIfRevision(revision.applyAsLong(group.getKey()))
                    .build())
            .toList();
    Map<String, AppliedGroup> results = new LinkedHashMap<>();
    new GroupStore(clients.get(), withActor(Actor.getDefaultInstance()))
        .apply(wanted, mode, (group, result) -> results.put(group.getName(), result));
    requireNoRefusal(
        results,
        mode == GroupStore.Mode.TRY ? "nothing was changed" : "the other groups were applied");
    return Collections.unmodifiableMap(results);
  }

  private static void requireNoRefusal(Map<String, AppliedGroup> results, String suffix) {
    List<Map.Entry<String, AppliedGroup>> refused =
        results.entrySet().stream().filter(result -> result.getValue().hasRefusal()).toList();
    if (!refused.isEmpty()) {
      throw new CommandFailure(
              GroupStore.exitCode(refused.get(0).getValue().getRefusal()),
              refused.stream().map(each -> refusal(each.getKey(), each.getValue())).toList())
          .withSuffix(suffix);
    }
  }

  private static String refusal(String group, AppliedGroup result) {
    String field = result.getRefusal().getField();
    return group + ": " + (field.isEmpty() ? "" : field + ": ") + result.getRefusal().getMessage();
  }

  @Override
  public void watch(String group, long fromRevision, Predicate<Event> listener) {
    clients.get().events().follow(fromRevision, group, listener);
  }

  private Actor withActor(Actor actor) {
    return actor.getName().isEmpty() ? actor.toBuilder().setName(actorName).build() : actor;
  }

  @Override
  public void close() {
    clients.get().close();
  }
}
