package io.baton.run.cron;

import io.baton.run.os.NativeText;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The lines of a group's crontab, each with the name of its job.
 *
 * <p>Unless a comment names a job, its name is a hash of the line's times and command. It therefore
 * depends neither on the other lines nor on the file's name.
 *
 * @param version is the same for two crontabs only if they give the same names to the same lines
 */
public record Crontab(List<CrontabLine> lines, String version) {
  private static final int HASH_BYTES = 4;

  public Crontab {
    lines = List.copyOf(lines);
  }

  /**
   * Names the lines that have no name yet.
   *
   * @throws IllegalArgumentException if two lines have been given the same name
   */
  static Crontab of(List<CrontabLine> parsed) {
    Map<String, Long> copies =
        parsed.stream().collect(Collectors.groupingBy(Crontab::content, Collectors.counting()));
    Map<String, Integer> uses = new HashMap<>();
    Map<String, String> contentByJob = new TreeMap<>();
    List<CrontabLine> lines = new ArrayList<>();
    for (CrontabLine line : parsed) {
      String content = content(line);
      String job = line.job().isEmpty() ? numbered("cron-" + hash(content), uses) : line.job();
      // Machines may differ in their users and variables, unless only those tell two lines apart.
      String identity =
          copies.getOrDefault(content, 0L) > 1
              ? content + "\n" + line.user().name() + new TreeMap<>(line.variables())
              : content;
      if (job.equals(VersionArbiter.JOB_NAME) || contentByJob.put(job, identity) != null) {
        throw new IllegalArgumentException(line.place() + ": the job name " + job + " is in use");
      }
      lines.add(line.named(job));
    }
    return new Crontab(lines, hash(contentByJob.toString()));
  }

  /** Cron runs each copy of a line. */
  private static String numbered(String name, Map<String, Integer> uses) {
    int number = uses.merge(name, 1, Integer::sum);
    return number == 1 ? name : name + "-" + number;
  }

  /** Names are stored, and machines of different releases compare them, so this must not change. */
  private static String content(CrontabLine line) {
    return line.times() + "\n" + line.text().stripTrailing();
  }

  private static String hash(String text) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(NativeText.encode(text));
      return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM has SHA-256", e);
    }
  }
}
