package io.baton.coordinator.raft.digest;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.raft.digest.DigestPeers.Electorate;
import io.baton.coordinator.raft.digest.DigestPeers.Progress;
import io.baton.coordinator.raft.digest.DigestPeers.Report;
import io.baton.coordinator.service.port.StateVerdict;
import io.baton.coordinator.service.port.StateVerdict.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DigestExchangeTest {
  private static final StateDigest OWN = new StateDigest(10, 4, 1, "own");
  private static final StateDigest OTHER = new StateDigest(10, 4, 1, "other");

  private final Map<String, Report> responses = new HashMap<>();
  private Electorate electorate = new Electorate("group", Set.of("a", "b", "c"));
  private List<StateDigest> ownDigests = List.of(OWN);
  private final Map<String, Kind> published = new HashMap<>();
  private int requests;
  private final Map<String, Progress> progress = new HashMap<>();
  private final DigestExchange exchange =
      new DigestExchange(
          new Peers(), () -> report(electorate, "a", ownDigests), (voter, report) -> {});

  private Report report(Electorate voters, String voter, List<StateDigest> digests) {
    return new Report(voters, voter, digests, progress.getOrDefault(voter, Progress.NONE));
  }

  /** Each word is an applied entry: its term, its index and its proposer. */
  private void applied(String voter, String entries) {
    LogHistory history = LogHistory.EMPTY;
    for (String entry : entries.split(" ", -1)) {
      String[] parts = entry.split("/", -1);
      history = history.with(Long.parseLong(parts[0]), Long.parseLong(parts[1]), parts[2]);
    }
    progress.put(voter, new Progress("cluster", 7, history));
  }

  @ParameterizedTest
  @CsvSource({
    "1/1/p 1/9/p,        1/1/p 2/5/q,        FORKED",
    "1/1/p 3/5/r,        1/1/p 2/9/q,        FORKED",
    "2/5/p,              2/9/q,              FORKED",
    "2/5/p 2/9/q,        3/20/r,             FORKED",
    "1/1/p 1/4/p,        1/1/p 2/5/q,        DIVERGED",
    "1/1/p 2/5/q 3/9/r,  1/1/p,              DIVERGED",
    "2/5/,               2/9/q,              DIVERGED",
    "2/5/p 2/9/q,        2/5/p 2/9/q,        DIVERGED"
  })
  void tellsLostEntriesFromAWrongStateByTheLogPositions(
      String own, String majority, Kind expected) {
    applied("a", own);
    for (String voter : List.of("b", "c")) {
      applied(voter, majority);
      responds(voter, OTHER);
    }

    assertThat(exchange.compare()).map(StateVerdict::kind).contains(expected);
    assertThat(published).containsEntry("b", Kind.MATCHES).containsEntry("c", Kind.MATCHES);
  }

  @Test
  void evidenceOfARollbackIsKeptUntilALeaderHasCheckedIt() {
    List<Boolean> otherLog = new ArrayList<>();
    RollbackEvidence evidence =
        new RollbackEvidence(
            new Peers(),
            () -> Progress.NONE,
            (voter, reported, hasOtherLog) -> {
              otherLog.add(hasOtherLog.getAsBoolean());
              return otherLog.size() == 1
                  ? CompletableFuture.failedFuture(new IllegalStateException("not the leader"))
                  : CompletableFuture.allOf();
            });
    applied("b", "2/5/p");
    applied("c", "1/5/p");

    evidence.add("b", report(electorate, "b", List.of()));
    evidence.checkAgain();
    evidence.checkAgain();
    assertThat(otherLog).as("another term than in the own log").containsExactly(true, true);

    evidence.add("c", report(electorate, "c", List.of()));
    evidence.add("c", report(new Electorate("restored", Set.of("c")), "c", List.of()));
    assertThat(otherLog).containsExactly(true, true, false, true);
  }

  private void responds(String voter, StateDigest... digests) {
    responses.put(voter, report(electorate, voter, List.of(digests)));
  }

  @Test
  void stopsOnlyIfAMajorityOfAllVotersAgreesOnAnotherDigest() {
    electorate = new Electorate("group", Set.of("a", "b", "c", "d"));
    responds("b", OTHER);
    responds("c", OTHER);
    assertThat(exchange.compare()).isEmpty();
    assertThat(published)
        .isEqualTo(Map.of("a", Kind.DISPUTED, "b", Kind.DISPUTED, "c", Kind.DISPUTED));

    responds("d", new StateDigest(10, 4, 1, "third"));
    assertThat(exchange.compare()).isEmpty();

    responds("d", OTHER);
    assertThat(exchange.compare()).contains(new StateVerdict(Kind.DIVERGED, 10, 0));
    assertThat(published).containsEntry("a", Kind.DIVERGED).containsEntry("b", Kind.MATCHES);
  }

  @Test
  void ignoresDigestsOfAnotherIndexOrVersion() {
    for (String voter : List.of("b", "c")) {
      responds(voter, new StateDigest(11, 4, 1, "other"), new StateDigest(10, 4, 2, "other"));
    }
    assertThat(exchange.compare()).isEmpty();
    assertThat(published).doesNotContainKey("a");
  }

  @Test
  void onlyReportsAnotherLevelAtTheSameIndex() {
    responds("b", new StateDigest(10, 3, 1, "other"));
    responds("c", new StateDigest(10, 3, 1, "other"));
    assertThat(exchange.compare()).isEmpty();
    assertThat(published).containsEntry("a", Kind.DISPUTED);
  }

  @Test
  void ignoresOtherClustersConfigurationsAndDirectories() {
    responds("b", OTHER, OTHER);
    for (Report foreign :
        List.of(
            report(new Electorate("restored", electorate.voters()), "c", List.of(OTHER)),
            report(new Electorate("group", Set.of("a", "b", "c", "d")), "c", List.of(OTHER)),
            report(electorate, "c~1~new", List.of(OTHER)))) {
      responses.put("c", foreign);
      var _ = exchange.respond(foreign);
      assertThat(exchange.compare()).isEmpty();
      assertThat(published).containsOnlyKeys("a", "b");
    }
  }

  @Test
  void doesNotStopForAMajorityThatNoLongerResponds() {
    responds("b", OTHER);
    var _ = exchange.respond(report(electorate, "c", List.of(OTHER)));
    assertThat(exchange.compare()).isEmpty();
    assertThat(published).containsEntry("a", Kind.DISPUTED);
  }

  @Test
  void anEarlierMajorityCountsOnlyWhileTheDifferenceLasts() {
    StateDigest later = new StateDigest(20, 4, 1, "later");
    ownDigests = List.of(later, OWN);
    responds("c", OTHER);
    responds("b", later, OTHER);
    assertThat(exchange.compare()).isEmpty();

    responds("b", new StateDigest(20, 4, 1, "other"), OTHER);
    assertThat(exchange.compare()).contains(new StateVerdict(Kind.DIVERGED, 10, 0));
  }

  @Test
  void remembersAStoppedVoterUntilItHasRejoined() {
    responds("b", OWN);
    var _ = exchange.respond(report(electorate, "c", List.of(OTHER)));
    assertThat(exchange.compare()).isEmpty();
    responds("b");
    assertThat(exchange.compare()).isEmpty();
    assertThat(published).containsEntry("c", Kind.DIVERGED);

    electorate = new Electorate("group", Set.of("a", "b", "c~1~new"));
    assertThat(exchange.compare()).isEmpty();
    assertThat(published).isEmpty();
  }

  @Test
  void sendsNothingOnceAllVotersHaveConfirmedTheNewestDigest() {
    responds("b", OWN);
    responds("c", OWN);
    assertThat(exchange.compare()).isEmpty();
    assertThat(exchange.compare()).isEmpty();
    assertThat(requests).isEqualTo(2);
  }

  private final class Peers implements DigestPeers {
    @Override
    public String self() {
      return "a";
    }

    @Override
    public Electorate electorate() {
      return electorate;
    }

    @Override
    public long appliedIndex() {
      return ownDigests.get(0).index();
    }

    @Override
    public long committedIndex() {
      return appliedIndex();
    }

    @Override
    public Optional<LogHistory.Span> applied(long index) {
      return Optional.of(new LogHistory.Span(1, "", index, index));
    }

    @Override
    public Optional<Report> exchange(String voter, Report own) {
      requests++;
      return Optional.ofNullable(responses.get(voter));
    }

    @Override
    public void publish(Map<String, StateVerdict> verdicts) {
      published.clear();
      verdicts.forEach((voter, verdict) -> published.put(voter, verdict.kind()));
    }
  }
}
