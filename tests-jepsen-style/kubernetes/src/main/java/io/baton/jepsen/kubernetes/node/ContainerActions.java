package io.baton.jepsen.kubernetes.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.Probe;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.HttpsURLConnection;

/** Executes the probes and lifecycle hooks of a container. A failure is an IOException. */
record ContainerActions(Container container, ContainerProcess process, String podIp) {
  void probe(Probe probe) throws IOException, InterruptedException {
    int timeoutMillis = probe.getTimeoutSeconds() * 1000;
    if (probe.getHttpGet() != null) {
      get(probe.getHttpGet(), timeoutMillis);
    } else if (probe.getExec() != null) {
      exec(probe.getExec(), timeoutMillis);
    } else if (probe.getTcpSocket() != null) {
      try (Socket socket = new Socket()) {
        socket.connect(
            new InetSocketAddress(podIp, port(probe.getTcpSocket().getPort())), timeoutMillis);
      }
    } else {
      throw new IOException("the kubelet stand-in does not support gRPC probes");
    }
  }

  /** Runs a hook without a timeout. The caller kills the container after its grace period. */
  void hook(LifecycleHandler hook) throws IOException, InterruptedException {
    if (hook.getHttpGet() != null) {
      get(hook.getHttpGet(), Integer.MAX_VALUE);
    } else if (hook.getExec() != null) {
      exec(hook.getExec(), Integer.MAX_VALUE);
    } else {
      TimeUnit.SECONDS.sleep(hook.getSleep().getSeconds());
    }
  }

  private void get(HTTPGetAction action, int timeoutMillis) throws IOException {
    String url =
        action.getScheme() + "://" + podIp + ":" + port(action.getPort()) + action.getPath();
    var connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
    if (connection instanceof HttpsURLConnection https) {
      // A kubelet does not verify certificates either.
      var context =
          (JdkSslContext)
              SslContextBuilder.forClient()
                  .sslProvider(SslProvider.JDK)
                  .trustManager(InsecureTrustManagerFactory.INSTANCE)
                  .build();
      https.setSSLSocketFactory(context.context().getSocketFactory());
    }
    connection.setConnectTimeout(timeoutMillis);
    connection.setReadTimeout(timeoutMillis);
    connection.setRequestProperty("Accept", "*/*");
    connection.setRequestProperty("Connection", "close");
    action
        .getHttpHeaders()
        .forEach(header -> connection.setRequestProperty(header.getName(), header.getValue()));
    try {
      int status = connection.getResponseCode();
      if (status < 200 || status >= 400) {
        throw new IOException("HTTP status " + status);
      }
    } finally {
      connection.disconnect();
    }
  }

  private void exec(ExecAction action, int timeoutMillis) throws IOException, InterruptedException {
    Process command =
        process
            .exec(action.getCommand())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    if (!command.waitFor(timeoutMillis, TimeUnit.MILLISECONDS)) {
      command.descendants().forEach(ProcessHandle::destroyForcibly);
      throw new IOException("the command timed out");
    }
    if (command.exitValue() != 0) {
      throw new IOException("exit code " + command.exitValue());
    }
  }

  private int port(IntOrString port) throws IOException {
    if (port.getIntVal() != null) {
      return port.getIntVal();
    }
    return container.getPorts().stream()
        .filter(named -> port.getStrVal().equals(named.getName()))
        .findFirst()
        .orElseThrow(() -> new IOException("the container has no port " + port.getStrVal()))
        .getContainerPort();
  }
}
