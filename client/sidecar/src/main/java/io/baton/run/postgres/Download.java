package io.baton.run.postgres;

import io.baton.run.postgres.decision.PrimaryState;
import io.baton.run.postgres.io.Programs;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.io.Request;
import io.baton.run.postgres.io.SavedData;
import io.baton.run.postgres.io.StateFiles;
import io.baton.run.recipe.ProgramRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Copies the primary's database to {@link DatabaseFiles#download}, by the user's command or a base
 * backup.
 */
final class Download {
  private static final String SUBDIRECTORY = DataDirectory.PRIVATE + "download";

  private final Node node;
  private final PrimaryServer primary;
  private final Request request;
  private final Path directory;

  /** A tablespace, with its location on the primary and the directory that receives it here. */
  private record Tablespace(String oid, String source, Path target) {}

  Download(Node node, PrimaryServer primary, Request request) {
    this.node = node;
    this.primary = primary;
    this.request = request;
    directory = node.files.download;
  }

  void run(PrimaryState state, boolean mayUseCommand) throws IOException, InterruptedException {
    Map<String, Path> locations = node.files.locations();
    List<Tablespace> tablespaces = findTablespaces(locations);
    Optional<Path> wal =
        Optional.ofNullable(locations.get("pg_wal")).map(path -> path.resolve(SUBDIRECTORY));
    primary.close();
    String command = request.get("BATON_POSTGRES_CLONE_COMMAND");
    if (mayUseCommand && !command.isEmpty()) {
      clear(tablespaces, wal);
      String problem = runCommand(command, tablespaces, state);
      if (problem.isEmpty()) {
        if (wal.isPresent()) {
          moveWal(wal.get());
        }
        return;
      }
      request.log("BATON_POSTGRES_CLONE_COMMAND " + problem + "; falling back to a base backup");
    }
    clear(tablespaces, wal);
    takeBaseBackup(tablespaces, wal);
  }

  /** A tablespace stays where this member has it. A new one goes where the primary has it. */
  private List<Tablespace> findTablespaces(Map<String, Path> locations)
      throws IOException, InterruptedException {
    List<Tablespace> tablespaces = new ArrayList<>();
    String own = "PG_" + node.configuration.version() + "_";
    for (Psql.Row row :
        primary.query(
            "SELECT oid, path FROM pg_tablespace, pg_tablespace_location(oid) AS path WHERE starts_with(path, '/')")) {
      Path location = locations.getOrDefault("pg_tblspc/" + row.text(0), Path.of(row.text(1)));
      if (!locations.containsValue(location)
          && StateFiles.list(location).stream().anyMatch(name -> name.startsWith(own))) {
        throw new IOException(
            "cannot clone %s: the tablespace directory %s has files that %s does not link to; empty it"
                .formatted(primary.name, location, node.data));
      }
      tablespaces.add(new Tablespace(row.text(0), row.text(1), location.resolve(SUBDIRECTORY)));
    }
    return tablespaces;
  }

  private void clear(List<Tablespace> tablespaces, Optional<Path> wal) throws IOException {
    node.files.delete(directory);
    for (Tablespace tablespace : tablespaces) {
      StateFiles.deleteTree(tablespace.target());
    }
    if (wal.isPresent()) {
      StateFiles.deleteTree(wal.get());
    }
  }

  private void takeBaseBackup(List<Tablespace> tablespaces, Optional<Path> wal)
      throws IOException, InterruptedException {
    List<String> command =
        node.programs.command(
            "pg_basebackup", "--no-password", "-d", primary.conninfo, "-D", directory.toString());
    command.addAll(List.of("--slot", primary.slot, "--checkpoint", "fast", "--no-manifest"));
    wal.ifPresent(path -> command.add("--waldir=" + path));
    for (Tablespace each : tablespaces) {
      command.add(
          "--tablespace-mapping="
              + each.source().replace("=", "\\=")
              + "="
              + each.target().toString().replace("=", "\\="));
    }
    ProgramRunner.Result result = node.programs.run(command, node.role.clientVariables());
    if (!result.isSuccess()) {
      String remedy =
          node.data.hasLessSpaceThan(SavedData.sizeOf(List.of(node.data.resolve("base"))))
              ? " (the present data stays, so free enough space for a second copy)"
              : "";
      throw new IOException(
          "cannot clone " + primary.name + remedy + ": " + Programs.summary(result));
    }
  }

  /** Returns why the command has not produced a usable backup, or an empty string. */
  private String runCommand(String command, List<Tablespace> tablespaces, PrimaryState state)
      throws IOException, InterruptedException {
    Files.createDirectory(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    Map<String, String> variables = new HashMap<>(request.environment());
    variables.keySet().removeIf(name -> !name.startsWith("BATON_"));
    variables.put("BATON_POSTGRES_CLONE_DIRECTORY", directory.toString());
    variables.put(
        "BATON_POSTGRES_CLONE_TABLESPACES",
        tablespaces.stream()
            .map(each -> each.oid() + "=" + each.target())
            .collect(Collectors.joining(" ")));
    ProgramRunner.Result result =
        node.programs.shell(directory, command, variables, Programs.NO_TIMEOUT);
    DataDirectory copy = new DataDirectory(directory);
    if (!result.isSuccess()) {
      return "failed: " + Programs.summary(result);
    } else if (!Files.exists(copy.control()) || copy.controlHeader().system() != state.system()) {
      return "has not restored this database into " + directory;
    }
    for (LinkedDirectory link : LinkedDirectory.of(directory, directory)) {
      if (!link.isPrivate() && node.files.locations().containsValue(link.target())) {
        return "has linked "
            + link.name()
            + " to "
            + link.target()
            + ", which the present copy uses";
      }
    }
    Files.createDirectories(copy.wal().resolve("archive_status"));
    ProgramRunner.Result sync =
        node.programs.run(List.of("sync", "-f", directory.toString()), Map.of());
    return sync.isSuccess()
        ? ""
        : "has left files that cannot be flushed: " + Programs.summary(sync);
  }

  /** Keeps this member's {@code pg_wal} a link. */
  private void moveWal(Path target) throws IOException, InterruptedException {
    Path restored = directory.resolve("pg_wal");
    if (!Files.isSymbolicLink(restored)) {
      ProgramRunner.Result result =
          node.programs.run(List.of("mv", "-T", restored.toString(), target.toString()), Map.of());
      if (!result.isSuccess()) {
        throw new IOException("cannot move the WAL of the clone: " + Programs.summary(result));
      }
      Files.createSymbolicLink(restored, target);
    }
  }
}
