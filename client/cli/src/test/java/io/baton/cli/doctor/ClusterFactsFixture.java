package io.baton.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.health.ClockReading;
import io.baton.health.problem.Problem;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.DiskExamination;
import io.baton.proto.v1.ExamineResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.WayExamination;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Builds the facts of a healthy cluster, into which a test then injects faults. By default the
 * coordinators are n1, n2 and n3. The leader is n1.
 */
final class ClusterFactsFixture {
  static final Instant NOW = Instant.parse("2026-11-21T08:00:00Z");
  static final long MB = 1 << 20;

  final GetStatusResponse.Builder status =
      GetStatusResponse.newBuilder()
          .setClusterName("prod")
          .setClusterId("c-1")
          .setLeaderId("n1")
          .setSafeTtlMillis(3_500)
          .setMaxTtlMillis(60_000)
          .setFeatureLevel(7)
          .setLatestLevel(7);
  final Map<String, ExamineResponse.Builder> examineResponse = new TreeMap<>();
  final Map<String, ContactFailure> unexamined = new TreeMap<>();
  final Map<String, String> versions = new TreeMap<>();
  final Map<String, List<ClockReading>> clocks = new TreeMap<>();
  final Map<String, List<CertificateFacts>> certificates = new TreeMap<>();
  final Map<String, String> httpFailures = new TreeMap<>();

  /** Contact results by address, which replace or add to the healthy defaults. */
  final Map<String, ContactResult> contacts = new LinkedHashMap<>();

  final List<String> endpoints = new ArrayList<>();
  List<Long> roundMicros = List.of(2_000L, 3_000L, 2_500L);
  boolean endpointsFromEnvironment = true;

  ClusterFactsFixture() {
    this(3);
  }

  ClusterFactsFixture(int size) {
    List<String> ids = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
    for (String id : ids) {
      status.addCoordinators(
          Coordinator.newBuilder()
              .setId(id)
              .setApiAddress(id + ":7000")
              .setRaftAddress(id + ":7002")
              .setVoter(true)
              .setMatchIndex(9_000)
              .setRaftRole(id.equals("n1") ? "LEADER" : "FOLLOWER"));
      endpoints.add(id + ":7000");
      examineResponse.put(id, healthy(id, ids));
      clocks.put(id, clock(0, 1, 1));
    }
    status.addGroups(group("web", 5_000));
  }

  private static ExamineResponse.Builder healthy(String id, List<String> ids) {
    ExamineResponse.Builder examineResponse =
        ExamineResponse.newBuilder()
            .setCoordinatorId(id)
            .setElectionMinMillis(300)
            .setElectionMaxMillis(600)
            .setDisk(
                DiskExamination.newBuilder()
                    .addAllFsyncMicros(List.of(900L, 1_000L, 1_100L))
                    .setFreeBytes(2_000 * MB)
                    .setWatermarkBytes(256 * MB));
    ids.stream()
        .filter(other -> !other.equals(id))
        .forEach(other ->
            examineResponse.addWays(
                WayExamination.newBuilder()
                    .setCoordinatorId(other)
                    .setApiAddress(other + ":7000")
                    .setRaftAddress(other + ":7002")
                    .setRoundTripMicros(500)));
    return examineResponse;
  }

  /** Returns a group with an active member and a standby. */
  static Group.Builder group(String name, long ttlMillis) {
    return Group.newBuilder()
        .setName(name)
        .setSpec(GroupSpec.newBuilder().setTtlMillis(ttlMillis).setSlots(1))
        .setCandidates(1)
        .addLeases(Lease.newBuilder().setGroup(name).setMember("one").setStarted(true));
  }

  /**
   * Returns two clock readings that are two seconds apart, each taken halfway through its round
   * trip.
   */
  static List<ClockReading> clock(long aheadMillis, double rate, long roundTripMillis) {
    return LongStream.of(0, 2_000)
        .mapToObj(sent ->
            new ClockReading(
                sent * 1_000_000,
                (sent + roundTripMillis) * 1_000_000,
                sent,
                sent + roundTripMillis / 2 + aheadMillis,
                (long) ((sent + roundTripMillis / 2.0) * rate * 1e6)))
        .toList();
  }

  static CertificateFacts certificate(String name, Duration age, Duration left) {
    return new CertificateFacts(
        name, "CN=ca", List.of("n2"), NOW.minus(age), NOW.plus(left), name.equals("ca"));
  }

  Coordinator.Builder coordinator(int number) {
    return status.getCoordinatorsBuilder(number - 1);
  }

  ExamineResponse.Builder examineResponse(String id) {
    return Objects.requireNonNull(examineResponse.get(id));
  }

  /** Applies a change to the link from every other coordinator to the given one. */
  void changeLinksTo(String id, Consumer<WayExamination.Builder> change) {
    examineResponse.values().stream()
        .flatMap(each -> each.getWaysBuilderList().stream())
        .filter(link -> link.getCoordinatorId().equals(id))
        .forEach(change);
  }

  /** Makes the CLI's attempt to contact the address fail in the given way. */
  void failContact(
      String address,
      ContactFailure.Kind kind,
      Optional<ContactResult.PresentedCertificate> shown) {
    ContactFailure failure = new ContactFailure(kind, "test failure");
    contacts.put(
        address,
        new ContactResult(
            address, Optional.empty(), Optional.empty(), Optional.of(failure), shown));
  }

  void failContact(String address, ContactFailure.Kind kind) {
    failContact(address, kind, Optional.empty());
  }

  void kill(int number) {
    String id = "n" + number;
    failContact(id + ":7000", ContactFailure.Kind.CLOSED);
    changeLinksTo(id, link -> link.setApiFailure("refused").setRaftFailure("refused"));
    coordinator(number).setRaftRole("UNREACHABLE").setLastContactMillis(12_000);
  }

  static ContactResult successfulContact(String address, String id, GetStatusResponse status) {
    HelloResponse hello =
        HelloResponse.newBuilder().setCoordinatorId(id).setClusterId(status.getClusterId()).build();
    return new ContactResult(
        address, Optional.of(hello), Optional.of(status), Optional.empty(), Optional.empty());
  }

  Assessment assessment() {
    Map<String, ContactResult> all = new LinkedHashMap<>();
    examineResponse
        .keySet()
        .forEach(id -> all.put(id + ":7000", successfulContact(id + ":7000", id, status.build())));
    all.putAll(contacts);
    ClusterRoster roster = ClusterRoster.of(List.copyOf(all.values()));
    return Assessment.of(
        new ClusterFacts(
            NOW,
            new ClientFacts(
                "0.7.0",
                endpoints,
                endpointsFromEnvironment,
                certificates.getOrDefault("", List.of())),
            roster,
            roster.responding().stream().map(contact -> examination(contact.id())).toList(),
            roundMicros,
            List.of()));
  }

  private CoordinatorFacts examination(String id) {
    return new CoordinatorFacts(
        id,
        versions.getOrDefault(id, "0.7.0"),
        unexamined.containsKey(id) ? Optional.empty() : Optional.of(examineResponse(id).build()),
        Optional.ofNullable(unexamined.get(id)),
        certificates.getOrDefault(id, List.of()),
        clocks.getOrDefault(id, List.of()),
        httpFailures.getOrDefault(id, ""));
  }

  List<Problem> findings() {
    return assessment().findings();
  }

  /** Returns each finding as its id followed by the name of the thing that it concerns. */
  List<String> findingIds() {
    return findings().stream()
        .map(each -> (FindingIds.id(each) + " " + FindingIds.about(each)).strip())
        .toList();
  }

  /** Asserts that there is exactly one finding, and returns its text and advice. */
  String onlyFindingText() {
    assertThat(findings()).hasSize(1);
    return findings().get(0).line();
  }
}
