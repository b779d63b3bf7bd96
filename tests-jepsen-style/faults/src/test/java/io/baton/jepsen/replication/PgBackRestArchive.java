package io.baton.jepsen.replication;

import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.Server;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A repository of pgBackRest, which also provides the clones. */
final class PgBackRestArchive implements WalArchive {
  private static final String PROGRAM =
      "pgbackrest --config=" + ProductionSetup.LOCAL + "/pgbackrest.conf --stanza=db ";

  private static final String SETTINGS =
      """
      [global]
      repo1-path=%1$s
      repo1-bundle=y
      repo1-retention-full=9999
      compress-type=lz4
      start-fast=y
      lock-path=%2$s/lock
      spool-path=%2$s/spool
      log-level-file=off
      [db]
      pg1-path=%3$s
      pg1-socket-path=%4$s
      pg1-port=%5$d
      pg1-user=postgres
      """;

  private final Path repository;
  private String firstBackup = "";

  PgBackRestArchive(Path repository) {
    this.repository = repository;
  }

  @Override
  public void install(Postgres server) {
    server
        .machine()
        .write(
            "local/pgbackrest.conf",
            SETTINGS.formatted(
                repository,
                ProductionSetup.LOCAL,
                server.data(),
                server.directory(),
                server.port()));
  }

  @Override
  public List<String> settings() {
    return List.of(
        "archive_command = '" + ARCHIVE_DELAY + PROGRAM + "archive-push %p'",
        "restore_command = '" + RESTORE_DELAY + PROGRAM + "archive-get %f %p'");
  }

  @Override
  public Map<String, String> variables() {
    return Map.of(
        "BATON_POSTGRES_CLONE_COMMAND",
        PROGRAM
            + "restore --type=none --pg1-path=$BATON_POSTGRES_CLONE_DIRECTORY"
            + " --tablespace-map=$BATON_POSTGRES_CLONE_TABLESPACES");
  }

  @Override
  public void backUp(Postgres primary) {
    if (firstBackup.isEmpty()) {
      run(primary, "stanza-create");
    }
    run(primary, "backup --type=full");
    if (firstBackup.isEmpty()) {
      firstBackup = primary.machine().run("readlink " + repository + "/backup/db/latest");
    }
  }

  @Override
  public void restoreFirstBackup(Postgres target) {
    run(target, "restore --type=standby --set=" + firstBackup);
  }

  private static void run(Postgres server, String arguments) {
    String line = "PGPASSWORD=" + Database.PASSWORD + " " + PROGRAM + arguments;
    server.machine().run(Server.unprivileged(List.of("sh", "-c", line)));
  }
}
