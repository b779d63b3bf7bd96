package io.baton.coordinator.service.level;

import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.Ticker;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.port.ReplicatedLog;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Raises the feature level on the leader when the {@link LevelPolicy} allows it, or hands the
 * leadership over if this leader can neither serve nor raise. Owned by the core thread.
 *
 * <p>Holders cannot renew while a leader waits to raise. So it acts on the first responses that
 * decide the matter, and a dead or frozen voter delays nothing. It uses no response from before its
 * election, because that voter may have been rolled back since.
 */
public final class LevelRaiser {
  private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long INTERVAL_UNTIL_SERVING_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final String self;
  private final LevelPolicy policy;
  private final LevelSurvey survey;
  private final ReplicatedLog log;
  private final Ticker ticker;
  private final BiConsumer<Command, ResponseHandler<Outcome>> submit;
  private @Nullable Attempt attempt;

  /**
   * Creates the task of one coordinator.
   *
   * @param submit proposes a command, even though the leader does not serve yet
   */
  public LevelRaiser(
      String self,
      LevelPolicy policy,
      LevelSurvey survey,
      ReplicatedLog log,
      Ticker ticker,
      BiConsumer<Command, ResponseHandler<Outcome>> submit) {
    this.self = self;
    this.policy = policy;
    this.survey = survey;
    this.log = log;
    this.ticker = ticker;
    this.submit = submit;
  }

  /**
   * Asks the voters if that is due. The leader of a bootstrapped cluster calls it at every step.
   */
  public void run(int level) {
    if (level >= policy.latest() || (attempt != null && !attempt.mayBeRepeated())) {
      return;
    }

    List<String> voters = new ArrayList<>(List.of(self));
    log.status().peers().stream()
        .filter(LogStatus.PeerStatus::voter)
        .forEach(peer -> voters.add(peer.id()));
    Attempt next = new Attempt(level, voters.size());
    attempt = next;
    voters.forEach(voter -> survey.ask(voter, support -> next.onSupport(voter, support)));
  }

  /** Discards the attempt in progress when leadership ends. */
  public void end() {
    attempt = null;
  }

  private enum Phase {
    ASKING,
    PROPOSING,
    ENDED
  }

  /** One survey of the voters, and the raise that may follow from it. */
  private final class Attempt implements ResponseHandler<Outcome> {
    private final int level;
    private final int voters;
    private final SortedMap<String, LevelSupport> responses = new TreeMap<>();
    private Phase phase = Phase.ASKING;
    private long repeatAtNanos;

    Attempt(int level, int voters) {
      this.level = level;
      this.voters = voters;
    }

    boolean mayBeRepeated() {
      return phase == Phase.ENDED && ticker.nanos() - repeatAtNanos >= 0;
    }

    void onSupport(String voter, LevelSupport support) {
      if (attempt != this || phase != Phase.ASKING) {
        return;
      }

      responses.put(voter, support);
      int target = policy.target(level, voters, responses.values());
      if (target > level) {
        phase = Phase.PROPOSING;
        submit.accept(new ClusterCommand.RaiseLevel(target, FeatureLevel.version(target)), this);
      } else if (policy.mustHandOver(level, voters, responses.values())) {
        repeatAfter(INTERVAL_UNTIL_SERVING_NANOS);
        log.transferLeadership(handOverReason());
      } else if (responses.size() == voters) {
        repeatAfter(INTERVAL_NANOS);
      }
    }

    private String handOverReason() {
      String missing =
          responses.entrySet().stream()
              .filter(each -> !policy.serves(each.getValue().level()))
              .map(each ->
                  each.getValue().equals(LevelSupport.NONE)
                      ? each.getKey() + " did not respond at its API port, or has no data"
                      : each.getKey() + " supports only level " + each.getValue().level())
              .collect(Collectors.joining(", "));
      return ("cannot serve at feature level %d, and cannot raise it to %d without a majority (%s);"
              + " run a majority of the coordinators with Baton %s or later")
          .formatted(
              level, policy.oldestServed(), missing, FeatureLevel.version(policy.oldestServed()));
    }

    @Override
    public void onResponse(Outcome outcome) {
      repeatAfter(0);
    }

    @Override
    public void onFailure(RequestFailure failure) {
      repeatAfter(0);
    }

    private void repeatAfter(long nanos) {
      phase = Phase.ENDED;
      repeatAtNanos = ticker.nanos() + nanos;
    }
  }
}
