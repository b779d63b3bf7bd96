package io.baton.jepsen.kubernetes.node;

import java.io.IOException;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Connects the streams of "kubectl port-forward" to ports at the pod's IP address. */
final class PortForwardSession implements Consumer<SpdyStream> {
  private final String podIp;
  private final Map<String, SpdyStream> errorStreams = new HashMap<>();

  PortForwardSession(String podIp) {
    this.podIp = podIp;
  }

  /** The client opens an error stream, and then a data stream, for each connection. */
  @Override
  public void accept(SpdyStream stream) {
    SpdyStream errors = errorStreams.remove(stream.header("requestid"));
    if (errors == null) {
      errorStreams.put(stream.header("requestid"), stream);
    } else {
      Background.start("port-forward", () -> forward(stream, errors));
    }
  }

  private void forward(SpdyStream data, SpdyStream errors) throws InterruptedException {
    try (Socket socket = new Socket(podIp, Integer.parseInt(data.header("port")))) {
      Background.start(
          "port-forward",
          () -> {
            data.receive(socket.getOutputStream());
            if (!socket.isClosed()) {
              socket.shutdownOutput();
            }
          });
      data.respond(socket.getInputStream());
      errors.respond("");
    } catch (IOException e) {
      data.respond("");
      errors.respond(e.toString());
    }
  }
}
