package io.baton.cli.command.cluster;

import io.baton.cli.command.FileArgument;
import io.baton.cli.output.ProcessStreams;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Holds a backup from standard input, or for standard output, in a private temporary file. A
 * restore reads the backup twice, and a download may start over at another coordinator, neither of
 * which a pipe allows.
 */
final class PipedBackup implements AutoCloseable {
  /** Keeps endless input from filling the disk. */
  private static final long MAX_INPUT_BYTES = 2L << 30;

  private final Path directory =
      Files.createTempDirectory("baton-backup-").toAbsolutePath().normalize();
  private final Path file = directory.resolve("backup");

  private PipedBackup() throws IOException {
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, "delete-backup"));
  }

  /** Passes the reader the named file, or a copy of standard input. */
  static void read(Path source, ProcessStreams streams, Consumer<Path> reader) {
    if (!FileArgument.isStandardInput(source)) {
      reader.accept(source);
      return;
    }
    if (streams.interactive()) {
      throw CommandFailure.usage("cannot read a backup from a terminal; redirect standard input");
    }
    try (PipedBackup copy = new PipedBackup()) {
      copy.fill(streams.in());
      reader.accept(copy.file);
    } catch (IOException e) {
      throw temporaryFileFailure(e);
    }
  }

  /**
   * Copies the file that the download writes to standard output, and returns the download's result.
   */
  static long write(ProcessStreams streams, ToLongFunction<Path> download) {
    if (streams.terminal().stdoutIsTerminal()) {
      throw CommandFailure.usage("cannot write a backup to a terminal; redirect standard output");
    }
    try (PipedBackup copy = new PipedBackup()) {
      long result = download.applyAsLong(copy.file);
      Files.copy(copy.file, streams.out());
      if (streams.out().checkError()) {
        throw new CommandFailure(ExitCode.FAILED, "cannot write the backup to standard output");
      }
      return result;
    } catch (IOException e) {
      throw temporaryFileFailure(e);
    }
  }

  private void fill(InputStream in) throws IOException {
    try (FileChannel out =
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      out.transferFrom(Channels.newChannel(in), 0, MAX_INPUT_BYTES);
      if (in.read() >= 0) {
        throw new IOException("standard input is larger than 2 GiB, or than the free space");
      }
    }
  }

  private static CommandFailure temporaryFileFailure(IOException cause) {
    return new CommandFailure(
        ExitCode.FAILED, "cannot copy the backup to a temporary file: " + cause);
  }

  @Override
  public void close() {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path each : files.toList()) {
        Files.deleteIfExists(each);
      }
      Files.delete(directory);
    } catch (IOException ignored) {
      // The directory is already deleted, or stays readable only by its owner.
    }
  }
}
