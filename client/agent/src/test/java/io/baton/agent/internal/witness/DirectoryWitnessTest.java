package io.baton.agent.internal.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests what counts as a proof of death, with real Unix sockets. */
@EnabledOnOs(OS.LINUX)
@Timeout(60)
final class DirectoryWitnessTest {
  private final Path directory;
  private final Path socket;
  private final DirectoryWitness witness;
  private final WatchedProcess self = WatchedProcess.current();
  private final WatchedProcess inContainer = new WatchedProcess(self.bootId(), "other", "1", "1");

  DirectoryWitnessTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    socket = Files.createDirectory(directory.resolve("witness")).resolve("socket");
    witness =
        new DirectoryWitness(
            directory.toString(), new PrintStream(OutputStream.nullOutputStream()));
  }

  private static Registration member(WatchedProcess process, String marker) {
    return new Registration("secret", "m", process, marker, List.of());
  }

  private ServerSocketChannel listen() throws IOException {
    Files.deleteIfExists(socket);
    return ServerSocketChannel.open(StandardProtocolFamily.UNIX)
        .bind(UnixDomainSocketAddress.of(socket));
  }

  /** Lets the witness connect, sends the messages, and closes the connection. */
  private void serve(ServerSocketChannel listener, String... messages) throws Exception {
    var watching = CompletableFuture.supplyAsync(witness::watchOnce, WitnessMain::startThread);
    try (SocketChannel connection = listener.accept()) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      for (String message : messages) {
        bytes.write(Registration.frame(message));
      }
      connection.write(ByteBuffer.wrap(bytes.toByteArray()));
    }
    assertThat(watching.get()).isNull();
  }

  private @Nullable WatchedMember afterBothSocketsClosed(String... messages) throws Exception {
    try (ServerSocketChannel listener = listen()) {
      serve(listener, messages);
    }
    return witness.watchOnce();
  }

  @Test
  void theWitnessEndsIfItNoLongerWatchesOneOfItsDirectories() {
    String second = directory.resolve("second").toString();
    PrintStream failing =
        new PrintStream(OutputStream.nullOutputStream()) {
          @Override
          public void println(String line) {
            if (line.contains(second)) {
              throw new UnsupportedOperationException("a failure in the watching thread");
            }
          }
        };

    assertThatThrownBy(() -> WitnessMain.watch(List.of(directory.toString(), second), failing))
        .hasMessageContaining("stopped watching " + second);
  }

  @Test
  void aMemberInAnotherNamespaceIsDeadOnlyOnceBothSocketsAreClosed() throws Exception {
    try (ServerSocketChannel listener = listen()) {
      serve(listener, member(inContainer, "").encode());
      serve(listener);
    }
    assertThat(witness.watchOnce().isProvenDead()).isTrue();
    assertThat(witness.watchOnce()).isNull();
  }

  @Test
  void aVisibleProcessMustAlsoHaveExited() throws Exception {
    assertThat(afterBothSocketsClosed(member(self, "").encode()).isProvenDead()).isFalse();
  }

  @Test
  void aWithdrawalAnUnknownMessageOrAnotherKernelGivesNoProof() throws Exception {
    String registered = member(inContainer, "").encode();
    assertThat(afterBothSocketsClosed(registered, Registration.WITHDRAWN)).isNull();
    assertThat(afterBothSocketsClosed(registered, registered.replace("witness-1", "witness-2")))
        .isNull();
    assertThat(afterBothSocketsClosed(registered.replace(self.bootId(), "other"))).isNull();
  }

  @Test
  void aMarkerMustBeWrittenToAndNotJustDeleted() throws Exception {
    Path marker = directory.resolve("marker");
    try (OutputStream guard = Files.newOutputStream(marker)) {
      WatchedMember member = afterBothSocketsClosed(member(inContainer, "marker").encode());
      Files.delete(marker);
      assertThat(member.isProvenDead()).isFalse();

      guard.write('\n');
      assertThat(member.isProvenDead()).isTrue();
      member.discard();
    }
  }

  @Test
  void aMemberWithdrawsEvenIfItIsClosedOnAnInterruptedThread() throws Exception {
    WitnessSocket open = WitnessSocket.open(directory);
    open.update(member(self, ""));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket.getParent())))
        .isEqualTo("rwx------");
    try (InputStream in =
        Channels.newInputStream(SocketChannel.open(UnixDomainSocketAddress.of(socket)))) {
      assertThat(Registration.decode(Registration.readFrame(in))).isEqualTo(member(self, ""));

      Thread.currentThread().interrupt();
      open.close();
      assertThat(Thread.interrupted()).isTrue();

      assertThat(Registration.readFrame(in)).isEqualTo(Registration.WITHDRAWN);
      assertThat(directory).isEmptyDirectory();
    }
  }

  @Test
  void aFrozenWitnessNeitherBlocksTheMemberNorSeesItsConnectionEnd() throws Exception {
    WitnessSocket open = WitnessSocket.open(directory);
    open.update(member(self, ""));
    try (SocketChannel frozen = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
      int read = frozen.read(buffer);
      Registration large = member(self, "x".repeat(60_000));
      for (int i = 0; i < 300; i++) {
        open.update(large);
      }
      open.close();

      frozen.configureBlocking(false);
      while (read > 0) {
        read = frozen.read(buffer.clear());
      }
      assertThat(read).isZero();
    }
  }

  @Test
  void pathsThatCannotBeWatchedAreRejected() throws IOException {
    String file = Files.createFile(directory.resolve("file")).toString();
    assertThatThrownBy(() -> WitnessMain.watch(List.of(file), System.err))
        .hasMessageContaining("is not a directory");
    assertThatThrownBy(() -> WitnessMain.watch(List.of(file + "x".repeat(90)), System.err))
        .hasMessageContaining("too long");
  }

  @Test
  void pointsOutADirectoryThatMayBeMistyped() {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    var mistyped =
        new DirectoryWitness(directory + "x", new PrintStream(log, true, StandardCharsets.UTF_8));

    assertThat(mistyped.watchOnce()).isNull();
    assertThat(log.toString(StandardCharsets.UTF_8)).contains("state directory does not exist");
  }
}
