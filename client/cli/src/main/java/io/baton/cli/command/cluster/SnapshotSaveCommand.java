package io.baton.cli.command.cluster;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.BackupServiceGrpc;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.SaveBackupRequest;
import io.baton.proto.v1.SaveBackupResponse;
import io.baton.tls.PrivateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * Downloads a backup. An existing file is replaced only when the download is complete.
 */
@Command(
    name = "save",
    footer = {"", "The default --timeout for the transfer is 10m."},
    description = "Save a backup of the cluster's groups, accounts and history to a file.")
public final class SnapshotSaveCommand extends ClusterSubcommand {
  private static final Duration TRANSFER = Duration.ofMinutes(10);

  @Parameters(paramLabel = "FILE", description = "Backup file to write.")
  Path file = Path.of("");

  @Mixin ReadOptions read = new ReadOptions();

  private long revision;

  public SnapshotSaveCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    context.warnOfOldNews(cluster, read);
    SaveBackupResponse saved = cluster.read(read.local, this::fetch);
    context.print(saved, () -> "Saved revision " + revision + " to " + file + ".");
    return ExitCode.OK;
  }

  /**
   * Downloads the backup. A hello request with the shorter request timeout is sent first, to detect a stalled coordinator early.
   */
  private SaveBackupResponse fetch(AdminServiceGrpc.AdminServiceBlockingStub admin) {
    var unused = admin.hello(HelloRequest.getDefaultInstance());
    Iterator<SaveBackupResponse> parts =
        BackupServiceGrpc.newBlockingStub(admin.getChannel())
            .withDeadlineAfter(context.timeoutOr(TRANSFER))
            .saveBackup(SaveBackupRequest.newBuilder().setLocal(read.local).build());
    try {
      PrivateFile.write(
          file,
          out -> {
            while (parts.hasNext()) {
              SaveBackupResponse part = parts.next();
              revision = part.getRevision();
              part.getData().writeTo(out);
            }
          });
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.FAILED, "cannot write " + file + ": " + e);
    }
    return SaveBackupResponse.newBuilder().setRevision(revision).build();
  }
}
