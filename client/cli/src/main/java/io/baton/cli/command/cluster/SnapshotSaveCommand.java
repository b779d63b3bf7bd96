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

/** Fetches a backup. A file that is there stays until the new one is whole. */
@Command(
    name = "save",
    footer = {"", "Without --timeout the transfer may take 10m."},
    description = "Write the cluster's groups, accounts and history to a file.")
public final class SnapshotSaveCommand extends ClusterSubcommand {
  private static final Duration TRANSFER = Duration.ofMinutes(10);

  @Parameters(paramLabel = "FILE", description = "The backup.")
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
    context.print(saved, () -> "Revision " + revision + " is saved in " + file + ".");
    return ExitCode.OK;
  }

  /** Who stands still is found out by the greeting, which has less time. */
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
      throw new CommandFailure(ExitCode.FAILED, file + " can't be written: " + e);
    }
    return SaveBackupResponse.newBuilder().setRevision(revision).build();
  }
}
