package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Scenario;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Rollout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A group whose members obey the coordinator at once. Some of them fail whenever they start. */
final class ObedientGroup {
  /** How a member's start ends. */
  enum Start {
    WORKS,
    THROWS,
    EXITS_SOON,
    TURNS_UNHEALTHY,
    KILLS_THE_PROCESS
  }

  private final Scenario scenario = new Scenario();
  private final Map<String, Start> starts = new HashMap<>();
  private final Map<String, String> joinOptions = new HashMap<>();

  /** The members that got a lease, in order. */
  final List<String> grants = new ArrayList<>();

  ObedientGroup(String spec) {
    play("create g set.GATHER=0 " + spec);
  }

  ObedientGroup join(String id, Start start, String options) {
    starts.put(id, start);
    joinOptions.put(id, options);
    rejoin(id);
    settle();
    return this;
  }

  ObedientGroup join(String id, Start start) {
    return join(id, start, "");
  }

  private void rejoin(String id) {
    play("open " + id);
    play("join %s g %s READY releases=1 %s".formatted(id, id, joinOptions.get(id)));
    reportPositions();
  }

  void leave(String id) {
    play("ready " + id + " g SYNCING");
    if (working().contains(id)) {
      play("releasing " + id + " g because=LEFT");
      play("stopped " + id + " g");
    }
    run("leave " + id + " g");
  }

  /** Completes a stop that the holder began before its release was withdrawn. */
  void stop(String id) {
    reportFinalPosition(id);
    run("stopped " + id + " g");
  }

  /** Lets a successor's work last until it has proven itself. */
  void prove(String id) {
    run("over g PROOF number=" + sessionOf(id));
  }

  void repair(String id) {
    starts.put(id, Start.WORKS);
  }

  /** Applies a command, and returns its output without letting the members react. */
  String play(String command) {
    return scenario.continueWith("> " + command.strip());
  }

  /** Applies a command, lets the members react, and returns the command's output. */
  String run(String command) {
    String output = play(command);
    settle();
    return output;
  }

  private void settle() {
    for (int step = 0; step < 200; step++) {
      reportPositions();
      Optional<Lease> next =
          group().leases().filter(lease -> lease.isLeaving() || !lease.works()).findFirst();
      if (next.isEmpty()) {
        return;
      }
      obey(next.get());
    }
    throw new AssertionError("no member keeps the role: " + grants);
  }

  /** With replication, every copy has all writes, and follows the holder if there is one. */
  private void reportPositions() {
    if (group().replication() != null) {
      for (String id : List.copyOf(group().members().keySet())) {
        play("replica %s g 10 follows=%d".formatted(id, group().lease(0) == null ? 0 : 1));
      }
    }
  }

  private void reportFinalPosition(String id) {
    if (group().replication() != null && working().contains(id)) {
      play("replica " + id + " g 10 final=1");
    }
  }

  private void obey(Lease lease) {
    String id = lease.member();
    String slot = id + " g slot=" + lease.slot();
    if (lease.isLeaving()) {
      reportFinalPosition(id);
      play("stopped " + slot);
      play("ready " + id + " g READY");
      return;
    }
    grants.add(id);
    if (starts.get(id) != Start.THROWS) {
      play("started " + slot + " unconfirmed=1");
    }
    switch (starts.get(id)) {
      case WORKS -> play("started " + slot);
      case THROWS -> play("lapsed " + slot + " because=PROMOTION_FAILED");
      case EXITS_SOON -> play("lapsed " + slot + " because=SERVICE_FAILED");
      case TURNS_UNHEALTHY -> play("ready " + id + " g UNHEALTHY");
      case KILLS_THE_PROCESS -> {
        play("crash " + id);
        rejoin(id);
      }
    }
  }

  /** Returns the holder of each slot that is served. */
  List<String> working() {
    return group().leases().filter(Lease::works).map(Lease::member).toList();
  }

  Rollout.State rolloutOf(String id) {
    return new RolloutRules(scenario.state(), group()).verdictOn(group().member(id));
  }

  long sessionOf(String id) {
    return group().member(id).session();
  }

  private Group group() {
    return scenario.state().requireGroup("g");
  }
}
