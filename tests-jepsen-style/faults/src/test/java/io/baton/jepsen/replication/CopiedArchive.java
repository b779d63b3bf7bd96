package io.baton.jepsen.replication;

import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.Server;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** An archive in a directory, with shell commands and {@code pg_basebackup}. */
record CopiedArchive(Path directory) implements WalArchive {
  /** As PostgreSQL requires, it never replaces a file, and accepts an identical one again. */
  private static final String ARCHIVE =
      "cmp -s %p DIR/%f || { cp %p DIR/%f.$$ && ln DIR/%f.$$ DIR/%f && rm DIR/%f.$$; }";

  private static final String RESTORE = "test -e DIR/%f && cp DIR/%f %p";

  @Override
  public void install(Postgres server) {}

  @Override
  public List<String> settings() {
    return List.of(
        "archive_command = '" + ARCHIVE_DELAY + expand(ARCHIVE) + "'",
        "restore_command = '" + RESTORE_DELAY + expand(RESTORE) + "'");
  }

  @Override
  public Map<String, String> variables() {
    return Map.of();
  }

  /** Nothing would read a later backup. */
  @Override
  public void backUp(Postgres primary) {
    if (!Files.exists(directory.resolve("backup"))) {
      primary
          .machine()
          .run(
              primary.client(
                  "pg_basebackup", "-D", expand("DIR/backup"), "-NFt", "-Xnone", "-cfast"));
    }
  }

  @Override
  public void restoreFirstBackup(Postgres target) {
    String script =
        """
        mkdir -m700 "$0"
        tar -C "$0" -xf DIR/backup/base.tar
        tar -C "$1" -xf DIR/backup/[0-9]*.tar
        touch "$0/standby.signal"
        """;
    String data = target.data().toString();
    target
        .machine()
        .run(
            Server.unprivileged(
                List.of("sh", "-ec", expand(script), data, ProductionSetup.TABLESPACE)));
    target.configure("restore_command = '" + expand(RESTORE) + "'");
  }

  private String expand(String text) {
    return text.replace("DIR", directory.toString());
  }
}
