package io.baton.cli.command.cluster;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.SaveBackupRequest;
import io.baton.proto.v1.SaveBackupResponse;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Downloads a backup. An existing file is replaced only when the download is complete. */
@Command(
    name = "save",
    footer = {"", "The default --timeout for the transfer is 10m."},
    description = "Save a backup of the cluster's groups, accounts and history to a file.")
public final class SnapshotSaveCommand extends ClusterSubcommand {
  private static final Duration TRANSFER_TIMEOUT = Duration.ofMinutes(10);

  @Parameters(paramLabel = "FILE", description = "Backup file to write.")
  Path file = Path.of("");

  @Mixin ReadOptions read = new ReadOptions();

  public SnapshotSaveCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    context.warnIfStale(cluster, read);
    SaveBackupRequest request = SaveBackupRequest.newBuilder().setLocal(read.local).build();
    long revision =
        context
            .operator(cluster)
            .cluster()
            .saveBackup(request, file, context.timeoutOr(TRANSFER_TIMEOUT));
    SaveBackupResponse saved = SaveBackupResponse.newBuilder().setRevision(revision).build();
    context.print(saved, () -> "Saved revision " + revision + " to " + file + ".");
    return ExitCode.OK;
  }
}
