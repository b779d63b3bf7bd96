package io.baton.run.postgres;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.baton.run.postgres.decision.ControlData;
import io.baton.run.postgres.decision.ServerCommand;
import io.baton.run.postgres.decision.ServerSettings;
import io.baton.run.postgres.decision.SlotNames;
import io.baton.run.postgres.io.ConfigurationLine;
import io.baton.run.postgres.io.Notice;
import io.baton.run.postgres.io.Programs;
import io.baton.run.postgres.io.StateFiles;
import io.baton.run.postgres.slots.AwaitedSlots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the files of {@link ServerSettings}, and reads the user's own settings. Thread-safe. */
final class Configuration {
  /** The state file that says that the checkpointer may have seen an empty list of standbys. */
  static final String WAS_EMPTY = "standbys-were-empty";

  private final DataDirectory data;
  private final Programs programs;
  private final List<String> command;
  private final Path userFile;
  private volatile int version;

  /**
   * Creates the configuration.
   *
   * @param command the user's command
   */
  Configuration(DataDirectory data, Programs programs, List<String> command, Path userFile) {
    this.data = data;
    this.programs = programs;
    this.command = command;
    this.userFile = userFile;
  }

  Path userFile() {
    return userFile;
  }

  /** Returns the major version of the server program. */
  int version() throws IOException, InterruptedException {
    if (version == 0) {
      String output = programs.query(programs.command("postgres", "--version"));
      Matcher number = Pattern.compile("\\) ([0-9]+)").matcher(output);
      version = number.find() ? Integer.parseInt(number.group(1)) : 0;
      if (version < 14) {
        version = 0;
        throw new IOException(
            "the postgres recipe requires PostgreSQL 14 or later, but found " + output);
      }
    }
    return version;
  }

  /** Returns the value that a setting would have without Baton. */
  String userSetting(String name) throws IOException, InterruptedException {
    return setting(name, List.of());
  }

  /** Returns the name of a setting, after the place that gives it its value. */
  String sourceOf(String name) throws IOException {
    return ServerCommand.settings(command).containsKey(name)
        ? "the command's " + name
        : lastLine(line -> line.name().equals(name)).orElse(name);
  }

  private Optional<String> lastLine(Predicate<ConfigurationLine> condition) throws IOException {
    List<ConfigurationLine> lines = ConfigurationLine.read(userFile);
    // During the check, this object may know only the directory of the configuration.
    Path directory =
        lines.reversed().stream()
            .filter(line -> line.name().equals("data_directory"))
            .findFirst()
            .map(line -> Path.of(line.value()))
            .orElse(data.path());
    lines.addAll(ConfigurationLine.read(directory.resolve("postgresql.auto.conf")));
    return lines.reversed().stream().filter(condition).findFirst().map(String::valueOf);
  }

  /** Like {@link #userSetting}, but falls back to the {@link #lastValidFile}. */
  String lastValidSetting(String name) throws IOException, InterruptedException {
    try {
      return userSetting(name);
    } catch (IOException invalid) {
      if (!Files.exists(lastValidFile())) {
        throw invalid;
      }
      return setting(name, List.of("-c", "config_file=" + lastValidFile()));
    }
  }

  /** Returns the copy of the user's settings that the {@link Reloader} keeps. */
  Path lastValidFile() {
    return data.state("last-valid.conf");
  }

  boolean areUserFilesValid() throws InterruptedException {
    try {
      return !userSetting("port").isEmpty();
    } catch (IOException invalid) {
      return false;
    }
  }

  private String setting(String name, List<String> options)
      throws IOException, InterruptedException {
    List<String> words = programs.command("postgres", "-C", name);
    words.addAll(command.subList(1, command.size()));
    words.addAll(options);
    words.addAll(List.of("-c", "lc_messages=C", "-c", "log_min_messages=fatal"));
    try {
      return programs.query(words);
    } catch (IOException invalid) {
      // The reason has the level LOG, whose other messages would be mixed with a valid result.
      words.set(words.size() - 1, "log_min_messages=log");
      throw explain(words, invalid);
    }
  }

  /** The server names the line of a syntax error or an unknown setting, but not of other errors. */
  private IOException explain(List<String> words, IOException invalid)
      throws IOException, InterruptedException {
    try {
      var _ = programs.query(words);
      return invalid;
    } catch (IOException detailed) {
      String message = String.valueOf(detailed.getMessage());
      return lastLine(line -> line.isSubjectOf(message))
          .map(line -> new IOException(line + " is invalid: " + message, detailed))
          .orElse(detailed);
    }
  }

  Map<String, Long> userLimits(Collection<String> names) throws IOException, InterruptedException {
    Map<String, Long> limits = new TreeMap<>();
    for (String name : names) {
      limits.put(name, Long.parseLong(userSetting(name)));
    }
    return limits;
  }

  ControlData control() throws IOException, InterruptedException {
    return ControlData.parse(
        programs.query(programs.command("pg_controldata", "-D", data.toString())));
  }

  /** Returns the user's arguments, followed by the recipe's. */
  List<String> arguments(Map<String, Long> raisedLimits) throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(command.subList(1, command.size()));
    arguments.addAll(
        ServerSettings.options(
            version(),
            data.state("postgresql.conf").toString(),
            PromotionGate.COMMAND,
            raisedLimits));
    return arguments;
  }

  /** Configures a standby without a primary. If promoted, it would acknowledge no commit. */
  void writeInitial() throws IOException {
    writeMain(userFile);
    StateFiles.write(data.state(ServerSettings.STANDBY_FILE), ServerSettings.STANDBY_DEFAULTS);
    // The server would log a missing file whenever it reads its configuration.
    StateFiles.touch(data.state(ServerSettings.ALTERED_FILE));
    writeUpstream("", "");
    writeStandbys(SlotNames.PREFIX, "");
    var _ = writeWithoutStandbys("");
    for (String name : List.of(WAS_EMPTY, LocalWal.CURSOR, Reloader.BYPASSED)) {
      Files.deleteIfExists(data.state(name));
    }
    for (Notice notice : Notice.values()) {
      notice.write(data.state(), "");
    }
  }

  /** Returns whether no list of standbys has replaced that of {@link #writeInitial}. */
  boolean hasInitialStandbys() throws IOException {
    return !Files.exists(data.state(WAS_EMPTY))
        && StateFiles.read(standbysFile())
            .equals(ServerSettings.line("synchronous_standby_names", SlotNames.PREFIX));
  }

  /** Writes the main file, which includes the given one. */
  void writeMain(Path included) throws IOException {
    StateFiles.write(data.state("postgresql.conf"), ServerSettings.mainFile(included.toString()));
  }

  synchronized void writeUpstream(String conninfo, String slot) throws IOException {
    var _ = removeOverrides();
    StateFiles.write(
        data.state("upstream.conf"),
        ServerSettings.line("primary_conninfo", conninfo)
            + ServerSettings.line("primary_slot_name", slot));
  }

  /** Returns the connection string of the primary that is being followed, or an empty string. */
  String upstream() throws IOException {
    String line = StateFiles.read(data.state("upstream.conf")).lines().findFirst().orElse("");
    return line.replaceFirst("^primary_conninfo = '(.*)'$", "$1").replaceAll("(['\\\\])\\1", "$1");
  }

  /**
   * Writes the synchronous standbys.
   *
   * @param awaitedSlots the line of {@link AwaitedSlots}, or an empty string
   */
  synchronized void writeStandbys(String names, String awaitedSlots) throws IOException {
    var _ = removeOverrides();
    StateFiles.write(data.state(StandbysAction.IN_EFFECT), "\n");
    if (names.isEmpty()) {
      StateFiles.touch(data.state(WAS_EMPTY));
    }
    StateFiles.write(
        standbysFile(),
        (names.isEmpty() ? "\n" : ServerSettings.line("synchronous_standby_names", names))
            + awaitedSlots);
  }

  /**
   * Replaces the line of {@link AwaitedSlots}, unless other standbys have been written meanwhile.
   * Returns whether it has changed.
   */
  synchronized boolean replaceAwaitedSlots(String inEffect, String line) throws IOException {
    String current = StateFiles.read(standbysFile());
    if (current.endsWith(line)
        || !StateFiles.readLine(data.state(StandbysAction.IN_EFFECT)).equals(inEffect)) {
      return false;
    }
    StateFiles.write(standbysFile(), current.substring(0, current.indexOf('\n') + 1) + line);
    return true;
  }

  Path standbysFile() {
    return data.state("standbys.conf");
  }

  /**
   * Writes the list that applies while {@link #writeStandbys} has none. It has its own file, so
   * that it can never replace a member. Returns whether it has changed.
   */
  boolean writeWithoutStandbys(String names) throws IOException {
    Path file = data.state("no-standbys.conf");
    String line = ServerSettings.line("synchronous_standby_names", names);
    boolean changed = !StateFiles.readLine(file).equals(line.strip());
    StateFiles.write(file, line);
    return changed;
  }

  /**
   * Removes managed settings from the file of {@code ALTER SYSTEM} and {@code pg_basebackup -R}.
   * Returns whether there were any.
   */
  synchronized boolean removeOverrides() throws IOException {
    for (ConfigurationLine line : ConfigurationLine.read(data.resolve("postgresql.auto.conf"))) {
      if (line.name().equals(ServerSettings.AWAITED_SLOTS)) {
        StateFiles.writeDurably(
            data.state(ServerSettings.ALTERED_FILE),
            ServerSettings.line(line.name(), line.value()));
      }
    }
    boolean removed = editAutoFile(ServerSettings::withoutOverrides);
    if (removed) {
      StateFiles.touch(data.state(WAS_EMPTY));
    }
    return removed;
  }

  /**
   * Edits the file of {@code ALTER SYSTEM}, which every start reads. Returns whether it changed.
   */
  synchronized boolean editAutoFile(UnaryOperator<String> edit) throws IOException {
    Path file = data.resolve("postgresql.auto.conf");
    boolean exists = Files.exists(file);
    // This charset keeps every byte, whatever the file's encoding.
    String text = exists ? Files.readString(file, ISO_8859_1) : "";
    String edited = edit.apply(text);
    if (edited.equals(text)) {
      return false;
    }
    Set<PosixFilePermission> permissions =
        Files.getPosixFilePermissions(exists ? file : data.control());
    StateFiles.writeDurably(file, edited.getBytes(ISO_8859_1));
    Files.setPosixFilePermissions(file, permissions);
    return true;
  }
}
