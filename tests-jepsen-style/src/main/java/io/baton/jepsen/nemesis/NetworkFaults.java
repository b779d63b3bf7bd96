package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.net.TestNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Nemeses that partition the network in various ways, slow it down, drop packets or reset
 * connections.
 */
final class NetworkFaults {
  private static final int MOST_LOSS_PERCENT = 30;

  /** How long resets last. Every connection is used at least once within this time. */
  private static final long RESETS_MILLIS = 1_200;

  private NetworkFaults() {}

  static List<Nemesis> all() {
    return List.of(
        new SimpleNemesis("isolate-leader", (s, r) -> isolate(s, VictimPicker.leader(s, r))),
        new SimpleNemesis("isolate-follower", (s, r) -> isolate(s, VictimPicker.follower(s, r))),
        new SimpleNemesis(
            "isolate-leader-from-peers", (s, r) -> isolateFromPeers(s, VictimPicker.leader(s, r))),
        new SimpleNemesis("halves", NetworkFaults::halves),
        new SimpleNemesis(
            "one-way-in", (s, r) -> oneWay(s, VictimPicker.leaderOrOther(s, r), true)),
        new SimpleNemesis(
            "one-way-out", (s, r) -> oneWay(s, VictimPicker.leaderOrOther(s, r), false)),
        new SimpleNemesis("bridge", NetworkFaults::bridge),
        new SimpleNemesis("one-link", NetworkFaults::oneLink),
        new SimpleNemesis("cut-active", (s, r) -> cutMember(s, VictimPicker.active(s, r))),
        new SimpleNemesis("cut-member-from-leader", NetworkFaults::cutFromLeader),
        new SimpleNemesis("cut-active-one-way", NetworkFaults::cutOneWay),
        new SimpleNemesis("flapping", NetworkFaults::flapping),
        new SimpleNemesis("slow-links", NetworkFaults::slow),
        new SimpleNemesis("lossy-links", NetworkFaults::lossy),
        new SimpleNemesis("resets", NetworkFaults::resets));
  }

  private static List<String> coordinators(TestEnvironment scene) {
    return VictimPicker.names(scene, scene.coordinators().present());
  }

  private static List<String> others(List<String> all, String one) {
    return all.stream().filter(host -> !host.equals(one)).toList();
  }

  private static List<String> members(TestEnvironment scene) {
    return scene.members().stream().map(MemberProcess::id).toList();
  }

  private static ActiveFault isolate(TestEnvironment scene, int victim) {
    String host = scene.cluster().id(victim);
    List<String> all = new ArrayList<>(others(coordinators(scene), host));
    all.addAll(members(scene));
    FaultRepair repair = scene.fabric().partition(List.of(host), all);
    return ActiveFault.until(host + " from all", repair::repair);
  }

  /** Isolates a coordinator from the other coordinators. Agents can still reach it. */
  private static ActiveFault isolateFromPeers(TestEnvironment scene, int victim) {
    String host = scene.cluster().id(victim);
    FaultRepair repair = scene.fabric().partition(List.of(host), others(coordinators(scene), host));
    return ActiveFault.until(host + " from its peers", repair::repair);
  }

  private static ActiveFault halves(TestEnvironment scene, RandomGenerator random) {
    List<String> all = VictimPicker.names(scene, VictimPicker.shuffled(scene, random));
    int majority = scene.coordinators().majority();
    List<String> most = all.subList(0, majority);
    List<String> rest = all.subList(majority, all.size());
    FaultRepair repair = scene.fabric().partition(most, rest);
    return ActiveFault.until(most + " " + rest, repair::repair);
  }

  private static ActiveFault oneWay(TestEnvironment scene, int victim, boolean in) {
    String host = scene.cluster().id(victim);
    FaultRepair repair = cut(scene, host, others(coordinators(scene), host), in);
    return ActiveFault.until(host + (in ? " cannot receive" : " cannot send"), repair::repair);
  }

  /** Splits the coordinators into two halves that can both reach one coordinator in the middle. */
  private static ActiveFault bridge(TestEnvironment scene, RandomGenerator random) {
    List<String> all = VictimPicker.names(scene, VictimPicker.shuffled(scene, random));
    int half = all.size() / 2;
    FaultRepair repair =
        scene.fabric().partition(all.subList(0, half), all.subList(half + 1, all.size()));
    return ActiveFault.until("connected only through " + all.get(half), repair::repair);
  }

  private static ActiveFault oneLink(TestEnvironment scene, RandomGenerator random) {
    List<String> all = VictimPicker.names(scene, VictimPicker.shuffled(scene, random));
    FaultRepair repair = scene.fabric().partition(all.subList(0, 1), all.subList(1, 2));
    return ActiveFault.until(all.get(0) + " and " + all.get(1), repair::repair);
  }

  private static ActiveFault cutMember(TestEnvironment scene, MemberProcess victim) {
    FaultRepair repair = scene.fabric().partition(List.of(victim.id()), coordinators(scene));
    return ActiveFault.until(victim.id() + " from all", repair::repair);
  }

  private static ActiveFault cutFromLeader(TestEnvironment scene, RandomGenerator random) {
    String member = VictimPicker.active(scene, random).id();
    String leader = scene.cluster().id(VictimPicker.leader(scene, random));
    FaultRepair repair = scene.fabric().partition(List.of(member), List.of(leader));
    return ActiveFault.until(member + " from " + leader, repair::repair);
  }

  private static ActiveFault cutOneWay(TestEnvironment scene, RandomGenerator random) {
    String member = VictimPicker.active(scene, random).id();
    boolean up = random.nextBoolean();
    FaultRepair repair = cut(scene, member, coordinators(scene), !up);
    return ActiveFault.until(member + (up ? " cannot send" : " cannot receive"), repair::repair);
  }

  /** Blocks the host's inbound or outbound traffic to the other hosts. */
  private static FaultRepair cut(
      TestEnvironment scene, String host, List<String> others, boolean in) {
    return FaultRepair.all(
        others.stream()
            .map(other -> scene.fabric().cut(in ? other : host, in ? host : other))
            .toList());
  }

  private static ActiveFault flapping(TestEnvironment scene, RandomGenerator random) {
    String host = scene.cluster().id(VictimPicker.leaderOrOther(scene, random));
    List<String> others = others(coordinators(scene), host);
    TestNetwork fabric = scene.fabric();
    BackgroundTask flaps =
        BackgroundTask.start(
            "flapping",
            stop -> {
              while (!stop.wanted()) {
                FaultRepair repair = fabric.partition(List.of(host), others);
                TimeUnit.MILLISECONDS.sleep(100 + random.nextInt(500));
                repair.repair();
                TimeUnit.MILLISECONDS.sleep(100 + random.nextInt(500));
              }
            });
    return ActiveFault.until(host, flaps::close);
  }

  private static ActiveFault slow(TestEnvironment scene, RandomGenerator random) {
    String host = anyHost(scene, random);
    FaultRepair repair = scene.fabric().slow(host);
    return ActiveFault.until(host, repair::repair);
  }

  private static ActiveFault lossy(TestEnvironment scene, RandomGenerator random) {
    String host = anyHost(scene, random);
    int percent = 5 + random.nextInt(MOST_LOSS_PERCENT - 5);
    FaultRepair repair = scene.fabric().lose(host, percent);
    return ActiveFault.until(host + " " + percent + " %", repair::repair);
  }

  private static ActiveFault resets(TestEnvironment scene, RandomGenerator random)
      throws InterruptedException {
    String host = anyHost(scene, random);
    FaultRepair repair = scene.fabric().reset(host);
    TimeUnit.MILLISECONDS.sleep(RESETS_MILLIS);
    repair.repair();
    return ActiveFault.moment(host);
  }

  private static String anyHost(TestEnvironment scene, RandomGenerator random) {
    return random.nextInt(3) == 0
        ? VictimPicker.active(scene, random).id()
        : scene.cluster().id(VictimPicker.leaderOrOther(scene, random));
  }
}
