package io.baton.coordinator.raft.digest;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.raft.digest.DigestPeers.Electorate;
import io.baton.coordinator.raft.digest.DigestPeers.Report;
import io.baton.coordinator.service.StateVerdict;
import io.baton.coordinator.service.StateVerdict.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DigestExchangeTest {
  private static final StateDigest OWN = new StateDigest(10, 4, 1, "own");
  private static final StateDigest OTHER = new StateDigest(10, 4, 1, "other");

  private final Map<String, Report> responses = new HashMap<>();
  private Electorate electorate = new Electorate("group", Set.of("a", "b", "c"));
  private List<StateDigest> ownDigests = List.of(OWN);
  private final Map<String, Kind> published = new HashMap<>();
  private int requests;
  private final DigestExchange exchange = new DigestExchange(new Peers(), () -> ownDigests);

  private void responds(String voter, StateDigest... digests) {
    responses.put(voter, new Report(electorate, voter, List.of(digests)));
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
    assertThat(exchange.compare()).contains(OWN);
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
            new Report(new Electorate("restored", electorate.voters()), "c", List.of(OTHER)),
            new Report(new Electorate("group", Set.of("a", "b", "c", "d")), "c", List.of(OTHER)),
            new Report(electorate, "c~1~new", List.of(OTHER)))) {
      responses.put("c", foreign);
      var unused = exchange.respond(foreign);
      assertThat(exchange.compare()).isEmpty();
      assertThat(published).containsOnlyKeys("a", "b");
    }
  }

  @Test
  void doesNotStopForAMajorityThatNoLongerResponds() {
    responds("b", OTHER);
    var unused = exchange.respond(new Report(electorate, "c", List.of(OTHER)));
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
    assertThat(exchange.compare()).contains(OWN);
  }

  @Test
  void remembersAStoppedVoterUntilItHasRejoined() {
    responds("b", OWN);
    var unused = exchange.respond(new Report(electorate, "c", List.of(OTHER)));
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
