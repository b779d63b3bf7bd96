package io.baton.run.job;

import io.baton.run.os.NativeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Detects a process that never exits, and that cron nevertheless starts again and again. */
public final class CronDuplicates {
  private static final Set<String> CRON_NAMES = Set.of("cron", "crond");

  /** Cron starts a shell, which may start a script or a program such as {@code flock}. */
  private static final int MAX_GENERATIONS = 4;

  private CronDuplicates() {}

  /**
   * If cron has started this process, returns the id of an older one that has the same arguments
   * and cluster. A line with {@code @reboot} has no such process.
   */
  public static Optional<Long> olderTwin(List<String> arguments) {
    ProcessHandle self = ProcessHandle.current();
    List<ProcessHandle> ancestors =
        Stream.iterate(self.parent(), Optional::isPresent, each -> each.get().parent())
            .map(Optional::get)
            .toList();
    if (ancestors.stream().limit(MAX_GENERATIONS).noneMatch(CronDuplicates::isCron)) {
      return Optional.empty();
    }
    return ProcessHandle.allProcesses()
        .filter(other -> endsWith(read(other, "cmdline"), arguments))
        .filter(other -> !ancestors.contains(other) && startOf(other).isBefore(startOf(self)))
        .filter(other -> cluster(other).equals(cluster(self)))
        .map(ProcessHandle::pid)
        .findFirst();
  }

  private static boolean isCron(ProcessHandle process) {
    try {
      return CRON_NAMES.contains(Files.readString(file(process, "comm")).strip());
    } catch (IOException gone) {
      return false;
    }
  }

  private static Instant startOf(ProcessHandle process) {
    return process.info().startInstant().orElse(Instant.MAX);
  }

  private static List<String> cluster(ProcessHandle process) {
    return read(process, "environ").stream()
        .filter(entry -> entry.startsWith("BATON_ENDPOINTS="))
        .toList();
  }

  private static boolean endsWith(List<String> words, List<String> end) {
    return words.size() >= end.size()
        && words.subList(words.size() - end.size(), words.size()).equals(end);
  }

  private static List<String> read(ProcessHandle process, String name) {
    try {
      return NativeText.decodeAll(Files.readAllBytes(file(process, name)));
    } catch (IOException goneOrForeign) {
      return List.of();
    }
  }

  private static Path file(ProcessHandle process, String name) {
    return Path.of("/proc", Long.toString(process.pid()), name);
  }
}
