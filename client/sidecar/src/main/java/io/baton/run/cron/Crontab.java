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
 * @param similarJobs those of unnamed lines that have the same programs and files as another one.
 *     If such lines swap their order or their times, their names swap and the version stays
 */
public record Crontab(List<CrontabLine> lines, String version, Set<String> similarJobs) {
  private static final int HASH_BYTES = 4;

  public Crontab {
    lines = List.copyOf(lines);
    similarJobs = Set.copyOf(similarJobs);
  }

  /**
   * Names the lines that have no name yet.
   *
   * @throws IllegalArgumentException if two lines have been given the same name
   */
  static Crontab of(List<CrontabLine> parsed) {
    Map<String, Integer> uses = new HashMap<>();
    Set<String> jobs = new TreeSet<>();
    Map<String, List<String>> jobsByPrograms = new HashMap<>();
    List<CrontabLine> lines = new ArrayList<>();
    for (CrontabLine line : parsed) {
      String job = line.job();
      if (job.isEmpty()) {
        // Names are stored, and machines of different releases compare them, so this must not
        // change.
        String programs = String.join(" ", ShellCommand.programsAndFiles(line.command()));
        job = "cron-" + hash(line.times() + "\n" + programs);
        int number = uses.merge(job, 1, Integer::sum);
        if (number > 1) {
          job += "-" + number;
        }
        jobsByPrograms.computeIfAbsent(programs, _ -> new ArrayList<>()).add(job);
      }
      if (job.equals(VersionArbiter.JOB_NAME) || !jobs.add(job)) {
        throw new IllegalArgumentException(line.place() + ": the job name " + job + " is in use");
      }
      lines.add(line.named(job));
    }
    Set<String> similarJobs = new HashSet<>();
    jobsByPrograms.values().stream().filter(each -> each.size() > 1).forEach(similarJobs::addAll);
    return new Crontab(lines, hash(String.join(" ", jobs)), similarJobs);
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
