package io.baton.run.core;

import io.baton.agent.health.Verdict;
import io.baton.agent.internal.health.ProbeStatus;
import io.baton.agent.internal.protocol.health.WorkState;
import io.baton.agent.internal.runtime.Supervision;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.TrackRecord;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Records a supervisor's reports, and counts its failures. The test says what has succeeded. */
public final class RecordingMember implements Supervision {
  public final Map<String, Condition> conditions = new ConcurrentHashMap<>();
  public final List<String> restarts = new CopyOnWriteArrayList<>();
  public final List<String> crashes = new CopyOnWriteArrayList<>();
  public final List<String> lapses = new CopyOnWriteArrayList<>();
  public final List<ProbeStatus> probes = new CopyOnWriteArrayList<>();
  public volatile OptionalLong workedAt = OptionalLong.empty();
  int launches;
  private Consumer<WorkState> listener = state -> {};
  private boolean launching;
  private boolean succeeded;
  private boolean paused;
  private boolean onTrial;
  private TrackRecord record = TrackRecord.NEW;

  public boolean has(Condition.Source source, Condition.Kind kind) {
    return conditions.values().stream().anyMatch(each -> each.is(source, kind));
  }

  public void setSucceeded(boolean value) {
    change(() -> succeeded = value);
  }

  void setLaunching(boolean value) {
    change(() -> launching = value);
  }

  void setPaused(boolean value) {
    change(() -> paused = value);
  }

  void beginTrial() {
    change(() -> onTrial = true);
  }

  void prove() {
    change(() -> record = TrackRecord.PROVEN);
  }

  private synchronized void change(Runnable change) {
    change.run();
    listener.accept(new WorkState(launching, succeeded, record, paused, onTrial));
  }

  @Override
  public void listen(Consumer<WorkState> next) {
    change(() -> listener = next);
  }

  @Override
  public void set(String key, Condition condition, OptionalLong workedAtNanos) {
    workedAt = workedAtNanos;
    conditions.put(key, condition);
  }

  @Override
  public void clear(String key) {
    conditions.remove(key);
  }

  @Override
  public void restarting(String reason) {
    change(() -> record = record.afterFailure());
    restarts.add(reason);
  }

  @Override
  public void launched() {
    launches++;
  }

  @Override
  public void crashed(String reason) {
    change(() -> record = record.afterFailure());
    crashes.add(reason);
  }

  @Override
  public void lapsed(String reason) {
    lapses.add(reason);
  }

  @Override
  public void lastWorked(long epoch, OptionalLong workedAtNanos) {
    workedAt = workedAtNanos;
  }

  @Override
  public void slotCrashed(int slot, long epoch, String reason) {}

  @Override
  public void settleUnless(boolean checked) {}

  @Override
  public void setWorking(boolean working) {}

  @Override
  public void progress() {}

  @Override
  public List<ProbeStatus> probes() {
    return probes;
  }

  @Override
  public void explainChecksWith(UnaryOperator<Verdict> function) {}

  @Override
  public void reportChecks() {}
}
