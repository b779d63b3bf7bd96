package io.baton.run.cron;

import io.baton.files.internal.MetadataKeys;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a second crontab in a group from another version of the group's crontab. The {@link
 * VersionArbiter} would take both for versions, and run only one of them at each due time. Each
 * member therefore publishes its jobs, and versions of one crontab have a job in common. Pure.
 */
public final class OtherCrontabs {
  /** Keeps the metadata of a large crontab small. */
  private static final int MAX_PUBLISHED_JOBS = 100;

  private OtherCrontabs() {}

  /** Returns the value that a member publishes as {@link MetadataKeys#CRONTAB_JOBS}. */
  public static String metadata(Crontab crontab) {
    return jobHashes(crontab).sorted().limit(MAX_PUBLISHED_JOBS).collect(Collectors.joining(" "));
  }

  /**
   * Returns one of the members that run a crontab, if none of them has a job of this one.
   *
   * @param others the published value of each other member by its id, which is empty if it has none
   */
  public static Optional<String> findRunner(Crontab crontab, Map<String, String> others) {
    Set<String> own = jobHashes(crontab).collect(Collectors.toSet());
    boolean isShared =
        others.values().stream()
            .flatMap(jobs -> Stream.of(jobs.split(" ")))
            .anyMatch(own::contains);
    return own.isEmpty() || isShared
        ? Optional.empty()
        : others.entrySet().stream()
            .filter(each -> !each.getValue().isEmpty())
            .map(Map.Entry::getKey)
            .findFirst();
  }

  private static Stream<String> jobHashes(Crontab crontab) {
    return crontab.lines().stream().map(line -> Crontab.hash(line.job()));
  }
}
