package io.baton.jepsen.upgrade;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the members have done, by their own account. All of them append to one file, so the order of
 * its lines is the order of the work, whatever the coordinators believe.
 */
record WorkJournal(List<Entry> entries) {
  /**
   * One line of the file.
   *
   * @param number the epoch, or the due time of a job's run
   * @param action start, work or stop; or run, for a job
   */
  record Entry(Instant time, String resource, String member, long number, String action) {
    static Entry parse(String line) {
      String[] words = line.split(" ", -1);
      Instant time = Instant.ofEpochMilli(Long.parseLong(words[0]));
      return new Entry(time, words[1], words[2], Long.parseLong(words[3]), words[4]);
    }

    boolean isChange() {
      return action.equals("start") || action.equals("stop");
    }
  }

  /** Reads the complete lines that the file has so far. */
  static WorkJournal read(Path file) {
    try {
      return parse(Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static WorkJournal parse(String text) {
    return new WorkJournal(
        text.substring(0, text.lastIndexOf('\n') + 1).lines().map(Entry::parse).toList());
  }

  /** Returns the member that has started, and not yet stopped, each resource's work. */
  Map<String, String> holders() {
    Map<String, String> holders = new TreeMap<>();
    for (Entry entry : entries) {
      if (entry.action().equals("start")) {
        holders.put(entry.resource(), entry.member());
      } else if (entry.action().equals("stop")) {
        holders.remove(entry.resource(), entry.member());
      }
    }
    return holders;
  }

  /** Describes each entry that overlaps another grant, reuses an epoch, or repeats a due time. */
  List<String> violations() {
    List<String> violations = new ArrayList<>();
    Map<String, Entry> lastStart = new HashMap<>();
    Set<String> running = new HashSet<>();
    Set<String> runs = new HashSet<>();
    for (Entry entry : entries) {
      String resource = entry.resource();
      Entry last = lastStart.get(resource);
      if (entry.action().equals("run")) {
        if (!runs.add(resource + " " + entry.number())) {
          violations.add(entry + " repeats a due time");
        }
      } else if (entry.action().equals("start")) {
        if (!running.add(resource)) {
          violations.add(entry + " overlaps " + last);
        } else if (last != null && entry.number() <= last.number()) {
          violations.add(entry + " has no higher epoch than " + last);
        }
        lastStart.put(resource, entry);
      } else if (last == null || entry.number() != last.number()) {
        violations.add(entry + " follows " + last);
      } else if (entry.action().equals("stop")) {
        running.remove(resource);
      }
    }
    return violations;
  }
}
