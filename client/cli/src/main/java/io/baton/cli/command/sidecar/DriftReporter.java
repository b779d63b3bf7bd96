package io.baton.cli.command.sidecar;

import io.baton.cli.command.CliContext;
import io.baton.cli.spec.GroupFile;
import io.baton.cli.spec.SpecDrift;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.GroupStore;
import io.baton.proto.v1.Group;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reports how the group differs from the service file of {@code baton run}. It runs on its own
 * thread, so the member never waits for it. It ends once the group has all checks of the file.
 *
 * @param checksNotRun receives the text of the member's warning, or an empty string to clear it
 */
record DriftReporter(CliContext context, Path file, GroupFile group, Consumer<String> checksNotRun)
    implements Runnable {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(15);

  @Override
  public void run() {
    // The agent already logs why the coordinators cannot be reached.
    try (ClusterClient cluster =
        new ClusterClient(
            context.parsedEndpoints(), context.credentials(), context.timeout(), _ -> {})) {
      follow(new GroupStore(cluster, context.actor("")));
    } catch (CommandFailure failure) {
      context.notice(
          "warning: cannot compare %1$s with the group %2$s, whose stored settings and checks apply: %3$s; to compare them: baton group diff -f %1$s"
              .formatted(file, group.name(), failure.getMessage()));
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  private void follow(GroupStore store) throws InterruptedException {
    Optional<SpecDrift> reported = Optional.empty();
    Duration pause = FIRST_PAUSE;
    while (true) {
      Optional<SpecDrift> drift = find(store).map(found -> SpecDrift.of(group, found.getSpec()));
      if (drift.isPresent() && !drift.equals(reported)) {
        report(drift.get());
        if (drift.get().checksNotRun().isEmpty()) {
          return;
        }
        reported = drift;
      }
      Thread.sleep(pause);
      pause = Duration.ofMillis(Math.min(2 * pause.toMillis(), MAX_PAUSE.toMillis()));
    }
  }

  /** Returns empty until the join has created the group, and during an outage. */
  private Optional<Group> find(GroupStore store) {
    try {
      return store.find(group.name()).filter(found -> !found.getDeleting());
    } catch (CommandFailure failure) {
      if (failure.code() == ExitCode.PERMISSION) {
        throw failure;
      }
      return Optional.empty();
    }
  }

  private void report(SpecDrift drift) {
    String remedy = "to use the file's settings: baton apply -f " + file;
    if (!drift.differences().isEmpty()) {
      context.notice(
          "warning: the group %s differs from %s, and its stored settings apply: %s; %s"
              .formatted(group.name(), file, String.join("; ", drift.differences()), remedy));
    }
    checksNotRun.accept(
        drift.checksNotRun().isEmpty()
            ? ""
            : "the group lacks %s of the service file; %s"
                .formatted(String.join(", ", drift.checksNotRun()), remedy));
  }
}
