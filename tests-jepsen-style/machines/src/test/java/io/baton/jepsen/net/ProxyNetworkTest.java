package io.baton.jepsen.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.jepsen.machine.ProcessLocation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class ProxyNetworkTest {
  private static final int SHORT_MILLIS = 200;
  private static final int LONG_MILLIS = 15_000;

  @TempDir Path directory;
  private ProxyNetwork proxies;
  private ServerSocket echo;
  private Socket client;
  private int sent;

  @BeforeEach
  void connectN1ToN2() throws IOException {
    proxies = new ProxyNetwork(directory);
    var _ = proxies.coordinator("n1");
    ProcessLocation n2 = proxies.coordinator("n2");
    echo = new ServerSocket(n2.apiPort(), 8, InetAddress.getByName(n2.bindHost()));
    Thread server = new Thread(this::serve, "echo");
    server.setDaemon(true);
    server.start();
    client = new Socket(addressOfN2ForN1(), n2.apiPort());
    assertResponds();
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    echo.close();
    proxies.close();
  }

  @Test
  void eachRepairUndoesOnlyItsOwnFault() throws IOException {
    FaultRepair one = proxies.cut("n1", "n2");
    FaultRepair other = proxies.cut("n1", "n2");

    one.repair();
    one.repair();
    assertNoResponse();

    other.repair();
    assertResponds();
  }

  @Test
  void repairingAnotherFaultLeavesACutInPlace() throws IOException {
    proxies.slow("n2");
    FaultRepair loss = proxies.dropPackets("n2", 10);
    proxies.cut("n2", "n1");

    loss.repair();
    assertNoResponse();

    proxies.heal();
    assertResponds();
  }

  @Test
  void aRepairAfterEverythingWasHealedDoesNothing() throws IOException {
    FaultRepair old = proxies.cut("n1", "n2");
    proxies.heal();
    FaultRepair present = proxies.cut("n1", "n2");

    old.repair();
    assertNoResponse();

    present.repair();
    assertResponds();
  }

  @Test
  void aCutOfOnePortLeavesTheOtherOpen() throws IOException {
    proxies.cutPort("n1", "n2", CoordinatorPort.RAFT);
    proxies.cutPort("n2", "n1", CoordinatorPort.API);
    assertResponds();

    FaultRepair api = proxies.cutPort("n1", "n2", CoordinatorPort.API);
    assertNoResponse();

    api.repair();
    assertResponds();
  }

  @Test
  void ignoresFaultsOnARemovedHost() {
    proxies.remove("n2");

    proxies.cut("n1", "n2").repair();
    proxies.dropPackets("n2", 10).repair();
  }

  private String addressOfN2ForN1() throws IOException {
    return Files.readAllLines(directory.resolve("n1.hosts")).stream()
        .filter(line -> line.endsWith(" n2"))
        .map(line -> line.substring(0, line.indexOf(' ')))
        .findFirst()
        .orElseThrow();
  }

  private void serve() {
    try (Socket socket = echo.accept()) {
      for (int b = socket.getInputStream().read(); b >= 0; b = socket.getInputStream().read()) {
        socket.getOutputStream().write(b);
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  /**
   * Asserts that a new byte is echoed. Skips the bytes that an earlier fault held back, which
   * arrive first.
   */
  private void assertResponds() throws IOException {
    client.setSoTimeout(LONG_MILLIS);
    sent++;
    client.getOutputStream().write(sent);
    int received = client.getInputStream().read();
    while (received != sent) {
      assertThat(received).isPositive();
      received = client.getInputStream().read();
    }
  }

  private void assertNoResponse() throws IOException {
    sent++;
    client.getOutputStream().write(sent);
    client.setSoTimeout(SHORT_MILLIS);
    assertThatThrownBy(() -> client.getInputStream().read())
        .isInstanceOf(SocketTimeoutException.class);
  }
}
