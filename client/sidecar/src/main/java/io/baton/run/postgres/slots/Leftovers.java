package io.baton.run.postgres.slots;

import io.baton.run.postgres.decision.Leftover;
import io.baton.run.postgres.decision.SlotState;
import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.Sql;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Notes and removes the {@link Leftover} slots of an adopted standby. Thread-safe. */
public final class Leftovers {
  private static final String FILE = "leftover-slots";

  /** A cascading standby reconnects every 5 s. */
  private static final long SETTLE_SECONDS = 15;

  private final Path state;
  private final Sql local;
  private final Consumer<String> log;
  private @Nullable Deadline settled;

  Leftovers(Path state, Sql local, Consumer<String> log) {
    this.state = state;
    this.local = local;
    this.log = log;
  }

  /**
   * Notes the leftovers of a stopped standby, before the recipe replaces its settings.
   *
   * @param state the recipe's directory within the data directory
   * @param used the standby's {@code primary_slot_name}
   */
  public static void note(Path state, Path userFile, String used) throws IOException {
    String patroni =
        StateFiles.read(userFile).contains("overwritten by Patroni")
            ? StateFiles.read(state.resolveSibling("patroni.dynamic.json"))
            : "";
    List<Leftover> found =
        Leftover.of(used, StateFiles.list(state.resolveSibling("pg_replslot")), patroni);
    if (!found.isEmpty()) {
      StateFiles.writeLines(state.resolve(FILE), found);
    }
  }

  /**
   * Takes one step with each leftover.
   *
   * @param ownSlot this member's slot on the primary, or empty if this server is the primary
   */
  synchronized void remove(Sql primary, String ownSlot) throws IOException, InterruptedException {
    List<Leftover> leftovers =
        StateFiles.readLines(state.resolve(FILE)).stream()
            .flatMap(line -> Leftover.parse(line).stream())
            .toList();
    if (leftovers.isEmpty()) {
      return;
    }
    boolean isPrimary = ownSlot.isEmpty();
    Map<String, SlotState> onPrimary = Slots.read(primary);
    SlotState own = onPrimary.get(ownSlot);
    if (!isPrimary && (own == null || own.use() != SlotState.Use.STREAMING)) {
      return; // Until this member has caught up, it may need the WAL that its former slot retains.
    }
    Deadline deadline = settled == null ? Deadline.inSeconds(SETTLE_SECONDS) : settled;
    settled = deadline;
    Map<String, SlotState> here = Slots.read(local);
    List<Leftover> waiting = new ArrayList<>();
    for (Leftover leftover : leftovers) {
      String name = leftover.name();
      switch (leftover.next(here.get(name), onPrimary.get(name), isPrimary, deadline.hasPassed())) {
        case WAIT -> waiting.add(leftover);
        case FORGET -> {}
        case DROP_ON_PRIMARY -> drop(primary, name, "the primary");
        case DROP_HERE -> drop(local, name, "this server");
        case SHARE -> {
          List<String> shared =
              new ArrayList<>(StateFiles.readLines(state.resolve(SlotWatch.SHARED)));
          shared.add(name);
          StateFiles.writeLines(state.resolve(SlotWatch.SHARED), shared);
        }
      }
    }
    StateFiles.writeLines(state.resolve(FILE), waiting);
  }

  private void drop(Sql server, String name, String where)
      throws IOException, InterruptedException {
    Slots.drop(server, name);
    log.accept("Dropped the slot " + name + " on " + where + ", which is from before the adoption");
  }
}
