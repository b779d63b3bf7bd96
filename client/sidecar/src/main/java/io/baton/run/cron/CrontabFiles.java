package io.baton.run.cron;

import io.baton.files.InputLimit;
import io.baton.run.os.NativeText;
import io.baton.run.os.ThisProcess;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the files that make up a group's crontab, and notices their changes. Not thread-safe. */
public final class CrontabFiles {
  /** The limit of Debian's cron. */
  private static final int MAX_LINES = 10_000;

  private static final int WRITABLE_BY_OTHERS = 0b000_010_010;

  private final List<Path> files;
  private final boolean hasUserField;
  private Reading loaded = new Reading(List.of(), "");
  private Reading latest = loaded;

  /** The texts of all files, or the reason why one cannot be used. */
  private record Reading(List<String> texts, String error) {}

  public CrontabFiles(List<Path> files, boolean hasUserField) {
    this.files = List.copyOf(files);
    this.hasUserField = hasUserField;
  }

  /**
   * Reads the crontab.
   *
   * @throws IllegalArgumentException if a file cannot be used, or a line is invalid
   */
  public Crontab load() {
    latest = read();
    return parseLatest();
  }

  /**
   * Returns the crontab if it has changed, and is the same as at the previous call. A file that is
   * being written could end in the middle of a command. Each change is returned or thrown once.
   *
   * @throws IllegalArgumentException as {@link #load} does
   */
  public Optional<Crontab> loadIfChanged() {
    Reading previous = latest;
    latest = read();
    return latest.equals(previous) && !latest.equals(loaded)
        ? Optional.of(parseLatest())
        : Optional.empty();
  }

  private Crontab parseLatest() {
    loaded = latest;
    if (!loaded.error().isEmpty()) {
      throw new IllegalArgumentException(loaded.error());
    }
    Map<String, UserAccount> users = new HashMap<>();
    List<CrontabLine> lines = new ArrayList<>();
    for (int index = 0; index < files.size(); index++) {
      lines.addAll(
          CrontabParser.parse(
              files.get(index).toString(),
              loaded.texts().get(index),
              hasUserField,
              name -> users.computeIfAbsent(name, UserAccount::named)));
    }
    if (lines.size() > MAX_LINES) {
      throw new IllegalArgumentException(
          "%s: a crontab may have %d commands".formatted(lines.get(MAX_LINES).place(), MAX_LINES));
    }
    return Crontab.of(lines);
  }

  private Reading read() {
    List<String> texts = new ArrayList<>();
    Set<Path> seen = new HashSet<>();
    for (Path file : files) {
      try {
        requireUsable(file);
        if (!seen.add(file.toRealPath())) {
          throw new IOException("the file is given twice, so its lines would run twice");
        }
        texts.add(NativeText.decode(InputLimit.SMALL_FILE.read(file)));
      } catch (NoSuchFileException e) {
        return new Reading(List.of(), file + ": no such file");
      } catch (AccessDeniedException e) {
        return new Reading(List.of(), file + ": permission denied");
      } catch (IOException e) {
        String reason = String.valueOf(e.getMessage()).replace(file + ": ", "");
        return new Reading(List.of(), file + ": " + reason);
      }
    }
    return new Reading(texts, "");
  }

  private void requireUsable(Path file) throws IOException {
    if (isReadByCron(file.toAbsolutePath().normalize()) || isReadByCron(file.toRealPath())) {
      throw new IOException(
          "cron reads this file too, so its lines would run twice; move it, for example to /etc/baton");
    }
    if (!Files.isRegularFile(file)) {
      throw new IOException("not a regular file");
    }
    if (hasUserField
        && ThisProcess.uid() == 0
        && ((int) Files.getAttribute(file, "unix:uid") != 0
            || ((int) Files.getAttribute(file, "unix:mode") & WRITABLE_BY_OTHERS) != 0)) {
      throw new IOException("as for cron, only root may own a system crontab and write to it");
    }
  }

  private static boolean isReadByCron(Path file) {
    return Stream.of("/etc/crontab", "/etc/crontabs", "/etc/cron.d", "/var/spool/cron")
        .anyMatch(file::startsWith);
  }
}
