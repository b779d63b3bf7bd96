package io.baton.coordinator.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.disk.Disks;
import io.baton.coordinator.service.port.FaultHandler;
import io.baton.coordinator.service.port.SnapshotStore;
import io.baton.coordinator.service.port.SnapshotStore.Position;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryLane;
import io.baton.coordinator.state.model.HistoryRetention;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the store with an in-memory model under random writes and reads. Snapshots are taken
 * concurrently on another thread, and the store occasionally restarts from the newest one.
 */
@Tag(Tier.SOAK)
@Tag(Area.FUZZING)
class HistoryModelTest {
  private static final FaultHandler FAULTS = IllegalStateException::new;
  private static final HardLinks NO_LINKS =
      (name, file) -> {
        throw new FileSystemException(name.toString(), null, "Operation not permitted");
      };
  private static final int SEEDS = 8;
  private static final int STEPS = 400;
  private static final List<String> GROUPS = List.of("", "a", "ab", "b");

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void readsMatchTheModel(boolean useHardLinks) throws Exception {
    for (int seed = 0; seed < SEEDS; seed++) {
      Path seedDirectory = directory.resolve("seed" + seed);
      Files.createDirectory(seedDirectory);
      new Run(seed, seedDirectory, useHardLinks ? HardLinks.SYSTEM : NO_LINKS).run();
    }
  }

  /** The expected contents of the history. */
  private static final class Model {
    final List<HistoryEvent> events = new ArrayList<>();
    final List<HistoryEvent> retained = new ArrayList<>();
    final Map<String, Long> oldest = new TreeMap<>();
    long compacted;

    Model copy() {
      Model copy = new Model();
      copy.events.addAll(events);
      copy.retained.addAll(retained);
      copy.oldest.putAll(oldest);
      copy.compacted = compacted;
      return copy;
    }

    List<HistoryEvent> events() {
      return events.stream().filter(e -> e.revision() > compacted).toList();
    }

    List<HistoryEvent> retained(String group) {
      return retained.stream()
          .filter(e -> group.isEmpty() || e.group().equals(group))
          .filter(e -> e.revision() >= oldest.getOrDefault(e.group(), Long.MAX_VALUE))
          .toList();
    }
  }

  private static final class Run {
    private final int seed;
    private final Random random;
    private final Path directory;
    private final HardLinks links;
    private RocksStore store;
    private Model model = new Model();
    private Model saved = new Model();
    private CompletableFuture<Optional<Position>> saving =
        CompletableFuture.completedFuture(Optional.empty());
    private long revision;

    Run(int seed, Path directory, HardLinks links) throws IOException {
      this.seed = seed;
      this.random = new Random(seed);
      this.directory = directory;
      this.links = links;
      this.store = open();
    }

    private RocksStore open() throws IOException {
      RocksStore opened = new RocksStore(directory, links, Disks.UNLIMITED, FAULTS);
      var _ = opened.reload();
      return opened;
    }

    void run() throws IOException {
      for (int step = 1; step <= STEPS; step++) {
        write(step);
        if (random.nextInt(20) == 0) {
          snapshot();
        }
        compare();
        if (random.nextInt(100) == 0) {
          restart();
        }
      }
      restart();
      store.close();
    }

    private void write(int index) {
      List<HistoryEvent> events = new ArrayList<>();
      List<HistoryEvent> retained = new ArrayList<>();
      Map<Entity.Key, Optional<Entity>> touched = new HashMap<>();
      for (int i = random.nextInt(5); i > 0; i--) {
        HistoryEvent event = StoreOnDisk.event(++revision, oneOf(GROUPS));
        events.add(event);
        if (random.nextInt(3) > 0) {
          retained.add(event);
          model.oldest.putIfAbsent(event.group(), event.revision());
          touch(event.group(), touched);
        }
      }
      model.events.addAll(events);
      model.retained.addAll(retained);
      if (random.nextInt(10) == 0) {
        pruneRetained(oneOf(GROUPS), touched);
      }
      if (random.nextInt(10) == 0) {
        model.compacted += (revision - model.compacted) / 2;
      }
      store.write(1, index, touched, events, retained, model.compacted);
    }

    private void pruneRetained(String group, Map<Entity.Key, Optional<Entity>> touched) {
      List<HistoryEvent> remaining =
          model.retained(group).stream().filter(e -> e.group().equals(group)).toList();
      if (remaining.isEmpty() || random.nextInt(4) == 0) {
        model.oldest.remove(group);
      } else {
        model.oldest.put(group, oneOf(remaining).revision());
      }
      touch(group, touched);
    }

    private void touch(String group, Map<Entity.Key, Optional<Entity>> touched) {
      touched.put(HistoryRetention.keyOf(group), Optional.ofNullable(retention(group)));
    }

    private @Nullable HistoryRetention retention(String group) {
      Long oldest = model.oldest.get(group);
      return oldest == null
          ? null
          : new HistoryRetention(
              group, List.of(new HistoryRetention.Page(oldest, 1, 0, HistoryLane.GENERAL)));
    }

    private void snapshot() {
      saving.join();
      saved = model.copy();
      Stream<Entity> state =
          Stream.concat(
              Stream.of(new ClusterInfo("", revision, model.compacted, 0, 1, 1, 2, 0, null, "", 0)),
              model.oldest.keySet().stream().map(this::retention).filter(Objects::nonNull));
      SnapshotStore.Draft draft = store.draft(state).orElseThrow();
      saving = CompletableFuture.supplyAsync(draft::publish);
    }

    /** Reopens the store from the newest snapshot and resets the model to match. */
    private void restart() throws IOException {
      saving.join();
      store.close();
      store = open();
      model = saved.copy();
      revision = model.events.stream().mapToLong(HistoryEvent::revision).max().orElse(0);
      compare();
    }

    private void compare() {
      long from = random.nextInt((int) revision + 2);
      int limit = 1 + random.nextInt(30);
      String group = oneOf(GROUPS);
      assertThat(store.eventsFrom(from, limit))
          .as("seed %d, events from %d", seed, from)
          .isEqualTo(ascending(model.events(), from, limit));
      assertThat(store.eventsBackFrom(from, limit))
          .as("seed %d, events back from %d", seed, from)
          .isEqualTo(descending(model.events(), from, limit));
      assertThat(store.retainedFrom(group, from, limit))
          .as("seed %d, retained events of '%s' from %d", seed, group, from)
          .isEqualTo(ascending(model.retained(group), from, limit));
      assertThat(store.retainedBackFrom(group, from, limit))
          .as("seed %d, retained events of '%s' back from %d", seed, group, from)
          .isEqualTo(descending(model.retained(group), from, limit));
    }

    private static List<HistoryEvent> ascending(List<HistoryEvent> all, long from, int limit) {
      return all.stream().filter(e -> e.revision() >= from).limit(limit).toList();
    }

    private static List<HistoryEvent> descending(List<HistoryEvent> all, long from, int limit) {
      List<HistoryEvent> backwards = new ArrayList<>(all);
      Collections.reverse(backwards);
      return backwards.stream().filter(e -> e.revision() <= from).limit(limit).toList();
    }

    private <T> T oneOf(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }
  }
}
