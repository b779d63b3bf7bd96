package io.baton.cli.command.cluster;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.FileArgument;
import io.baton.cli.command.ReadOptions;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.SaveBackupRequest;
import io.baton.proto.v1.SaveBackupResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.ToLongFunction;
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

  @Parameters(
      paramLabel = "FILE",
      converter = FileArgument.class,
      description = "Backup file to write, or - for standard output.")
  Path file = Path.of("");

  @Mixin ReadOptions read = new ReadOptions();

  @Override
  public ExitCode run(ClusterClient cluster) {
    context.warnIfStale(cluster, read);
    SaveBackupRequest request = SaveBackupRequest.newBuilder().setLocal(read.local).build();
    ToLongFunction<Path> download =
        target ->
            context
                .operator(cluster)
                .cluster()
                .saveBackup(request, target, context.timeoutOr(TRANSFER_TIMEOUT));
    if (FileArgument.isStandardOutput(file)) {
      context.reserveStandardOutput("the backup");
      context.notice("saved revision " + PipedBackup.write(context.streams(), download));
      return ExitCode.OK;
    }
    long revision = download.applyAsLong(file);
    SaveBackupResponse saved = SaveBackupResponse.newBuilder().setRevision(revision).build();
    context.print(saved, () -> "Saved revision " + revision + " to " + file + ".");
    return ExitCode.OK;
  }
}
