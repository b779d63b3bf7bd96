package io.baton.jepsen.hangs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The work that the members of one group have recorded, in the order of its appends. */
record WorkRecords(List<Line> lines) {
  /** One process's work for one slot under one epoch. */
  record Worker(String member, long epoch, int slot, long pid) {}

  /** One piece of work, with its time on the wall clock. */
  record Line(long millis, Worker worker) {
    static Line parse(String text) {
      String[] words = text.split(" ", -1);
      return new Line(
          Long.parseLong(words[0]),
          new Worker(
              words[1],
              Long.parseLong(words[2]),
              Integer.parseInt(words[3]),
              Long.parseLong(words[4])));
    }
  }

  static WorkRecords read(Path file) {
    try {
      String text = Files.exists(file) ? Files.readString(file) : "";
      String complete = text.substring(0, text.lastIndexOf('\n') + 1);
      return new WorkRecords(complete.lines().map(Line::parse).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Set<Worker> workers() {
    return lines.stream().map(Line::worker).collect(Collectors.toSet());
  }

  /** Returns each slot's newest line. */
  Map<Integer, Line> newest() {
    Map<Integer, Line> newest = new HashMap<>();
    lines.forEach(line -> newest.put(line.worker().slot(), line));
    return newest;
  }

  /**
   * Returns the time by which a worker other than these had begun, and every slot had been worked
   * on since then.
   */
  Optional<Long> resumedAfter(Set<Worker> earlier, int slots) {
    Set<Integer> resumed = new HashSet<>();
    for (Line line : lines) {
      if (!resumed.isEmpty() || !earlier.contains(line.worker())) {
        resumed.add(line.worker().slot());
        if (resumed.size() == slots) {
          return Optional.of(line.millis());
        }
      }
    }
    return Optional.empty();
  }

  /** Returns whether a worker has worked after its successor had begun. */
  boolean overlaps() {
    Set<Worker> seen = new HashSet<>();
    Map<Integer, Worker> current = new HashMap<>();
    for (Line line : lines) {
      Worker worker = line.worker();
      Worker previous = current.put(worker.slot(), worker);
      if (!seen.add(worker) && !worker.equals(previous)) {
        return true;
      }
    }
    return false;
  }
}
