package io.baton.run.postgres.io;

import io.baton.run.os.ProcessInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds a running Patroni or repmgrd, which would start, promote or reconfigure the server too.
 *
 * <p>Such a daemon runs as the owner of the data. One machine can have several clusters, so a
 * daemon counts only if its configuration names this data directory. A daemon whose configuration
 * cannot be found is not reported.
 */
public final class OtherManagers {
  /** Matches a command line, in which an interpreter and its options may come first. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?:[^\0]*python[^\0/]*\0(?:-[^\0]*\0)*)?(?:[^\0]*/)?(patroni|repmgrd)(?:\\.py)?\0");

  /** Matches Patroni's key and variable, and repmgr's key. */
  private static final Pattern DATA_DIRECTORY =
      Pattern.compile(
          "(?m)^[^#\n]*?\\b(?:data_dir|data_directory|PATRONI_POSTGRESQL_DATA_DIR)[\"']?[ \t]*[:=]"
              + "[ \t]*[\"']?([^\"'#,}\r\n]+)");

  private OtherManagers() {}

  /** Returns what to do about another manager of the data directory, if one is running. */
  public static Optional<String> describe(Path data) throws IOException {
    for (String entry : StateFiles.list(Path.of("/proc"))) {
      int pid = Character.isDigit(entry.charAt(0)) ? Integer.parseInt(entry) : 0;
      // Unlike the name, the command line of a process that waits for a disk can block its reader.
      if (!ProcessInfo.read(pid, "comm").matches("(?s)(patroni|repmgrd|python).*")) {
        continue;
      }
      String line = ProcessInfo.read(pid, "cmdline");
      Matcher command = COMMAND.matcher(line);
      if (!command.lookingAt()) {
        continue;
      }
      boolean patroni = command.group(1).equals("patroni");
      String arguments = line.substring(command.end()) + (patroni ? "" : "/etc/repmgr.conf");
      if (manages(pid, arguments, data)) {
        return Optional.of(
            "%s manages this database too, with PID %d; stop it, and disable its service"
                .formatted(patroni ? "Patroni" : "repmgrd", pid));
      }
    }
    return Optional.empty();
  }

  private static boolean manages(int pid, String arguments, Path data) {
    try {
      StringBuilder settings =
          new StringBuilder(ProcessInfo.read(pid, "environ").replace('\0', '\n'));
      for (String argument : arguments.split("\0", -1)) {
        String name = argument.replaceFirst("^(-f|--[^=]*=)", "");
        if (!name.isEmpty() && Files.isReadable(seenBy(pid, name))) {
          for (Path file : filesAt(seenBy(pid, name))) {
            settings.append('\n').append(StateFiles.read(file));
          }
        }
      }
      // Patroni's section raft has a data_dir too.
      for (Matcher key = DATA_DIRECTORY.matcher(settings); key.find(); ) {
        Path directory = seenBy(pid, key.group(1).strip());
        if (Files.exists(directory) && Files.isSameFile(directory, data)) {
          return true;
        }
      }
      return false;
    } catch (IOException | InvalidPathException goneOrUnreadable) {
      return false;
    }
  }

  /** Patroni also accepts a directory of configuration files. */
  private static List<Path> filesAt(Path path) throws IOException {
    return Files.isRegularFile(path)
        ? List.of(path)
        : StateFiles.list(path).stream()
            .filter(name -> name.matches(".*\\.ya?ml"))
            .map(path::resolve)
            .toList();
  }

  private static Path seenBy(int pid, String path) {
    return Path.of("/proc/" + pid, path.startsWith("/") ? "root" : "cwd", path);
  }
}
