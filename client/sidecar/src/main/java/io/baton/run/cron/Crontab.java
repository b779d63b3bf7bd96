package io.baton.run.cron;

import io.baton.run.job.ShellCommand;
import io.baton.run.os.NativeText;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The lines of a group's crontab, each with the name of its job.
 *
 * <p>Unless a comment names a job, its name is a hash of the line's times, programs and files. It
 * therefore depends neither on the other lines nor on the file's name. Nothing else enters a name
 * or the version, because a reader of a hash could test guesses of a password.
 *
 * @param version is the same for two crontabs if they have the same jobs
 * @param numberedJobs those of lines with the same hash. Only their order tells them apart, so
 *     their names may stand for other lines on another machine
 */
public record Crontab(List<CrontabLine> lines, String version, Set<String> numberedJobs) {
  private static final int HASH_BYTES = 4;

  public Crontab {
    lines = List.copyOf(lines);
    numberedJobs = Set.copyOf(numberedJobs);
  }

  /**
   * Names the lines that have no name yet.
   *
   * @throws IllegalArgumentException if two lines have been given the same name
   */
  static Crontab of(List<CrontabLine> parsed) {
    Map<String, Integer> uses = new HashMap<>();
    Set<String> jobs = new TreeSet<>();
    Set<String> numberedJobs = new HashSet<>();
    List<CrontabLine> lines = new ArrayList<>();
    for (CrontabLine line : parsed) {
      String job = line.job();
      if (job.isEmpty()) {
        job = "cron-" + hash(publicPart(line));
        int number = uses.merge(job, 1, Integer::sum);
        if (number > 1) {
          numberedJobs.add(job);
          job += "-" + number;
          numberedJobs.add(job);
        }
      }
      if (job.equals(VersionArbiter.JOB_NAME) || !jobs.add(job)) {
        throw new IllegalArgumentException(line.place() + ": the job name " + job + " is in use");
      }
      lines.add(line.named(job));
    }
    return new Crontab(lines, hash(String.join(" ", jobs)), numberedJobs);
  }

  /** Names are stored, and machines of different releases compare them, so this must not change. */
  private static String publicPart(CrontabLine line) {
    return line.times() + "\n" + String.join(" ", ShellCommand.programsAndFiles(line.command()));
  }

  static String hash(String text) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(NativeText.encode(text));
      return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM has SHA-256", e);
    }
  }
}
