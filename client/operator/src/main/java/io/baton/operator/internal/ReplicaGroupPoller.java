package io.baton.operator.internal;

import io.baton.operator.internal.replica.ReplicaGroup;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.Group;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads a group with replication until a condition holds. It polls, because the reports of the
 * members cause no events.
 */
record ReplicaGroupPoller(ClusterClient cluster, String name, Consumer<String> progress) {
  ReplicaGroup read() {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(name).build();
    Group group = cluster.read(false, stub -> stub.getGroup(request)).getGroup();
    if (!group.hasReplication()) {
      throw CommandFailure.precondition("group " + name + " does not have replication enabled");
    }
    // The members are read last, so their readiness is not older than the end of a task.
    return new ReplicaGroup(group, new PagedLister(cluster, false).members(name));
  }

  /**
   * Returns the first observation for which nothing is pending.
   *
   * @param pending returns a phrase that follows "waiting for", or empty to end the wait
   * @param onTimeout creates the failure from the last phrase
   */
  ReplicaGroup await(
      Duration timeout,
      Function<ReplicaGroup, Optional<String>> pending,
      Function<String, CommandFailure> onTimeout) {
    Polling polling = new Polling(timeout, progress);
    while (true) {
      Optional<ReplicaGroup> group = Polling.tryRead(this::read);
      Optional<String> awaited =
          group.isPresent() ? pending.apply(group.get()) : Optional.of("a coordinator to respond");
      if (awaited.isEmpty()) {
        return group.orElseThrow();
      }
      if (!polling.pause(awaited.get())) {
        throw onTimeout.apply(awaited.get());
      }
    }
  }
}
