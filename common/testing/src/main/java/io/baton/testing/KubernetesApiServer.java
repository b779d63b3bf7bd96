package io.baton.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;

/**
 * A real kube-apiserver with RBAC and Pod Security admission, on an etcd of its own. It has no
 * nodes, so pods do not run. It requires {@link Need#KUBERNETES}. Each program writes NAME.log in
 * the server's directory.
 */
public final class KubernetesApiServer implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
  private static final String LOOPBACK = "127.0.0.1";

  private final Path directory;
  private final Deque<Process> processes = new ConcurrentLinkedDeque<>();

  private KubernetesApiServer(Path directory) {
    this.directory = directory;
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, "kubernetes-reaper"));
  }

  /** Starts a server on a free loopback port, and waits until it is ready. */
  public static KubernetesApiServer start(Path directory) throws IOException, InterruptedException {
    var server = new KubernetesApiServer(Files.createDirectories(directory).toAbsolutePath());
    try {
      server.createKeys();
      server.startServers();
      return server;
    } catch (IOException | InterruptedException | RuntimeException e) {
      server.close();
      throw e;
    }
  }

  /** Returns the kubeconfig file of a cluster administrator. */
  public Path kubeconfig() {
    return directory.resolve("admin.conf");
  }

  /** Returns the server's self-signed certificate. */
  public Path certificate() {
    return directory.resolve("tls.crt");
  }

  /** Starts the named controllers, such as "garbagecollector", or "*" for the default set. */
  public void startControllers(String... names) throws IOException {
    launch(
        "kube-controller-manager",
        "--kubeconfig=admin.conf",
        "--secure-port=0",
        "--leader-elect=false",
        "--root-ca-file=tls.crt",
        "--service-account-private-key-file=accounts.key",
        "--flex-volume-plugin-dir=plugins",
        "--controllers=" + String.join(",", names));
  }

  /** Starts a program in the server's directory. It is killed when the server is closed. */
  public Process launch(String name, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(Programs.get(name).toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log(name).toFile()));
    // The user's settings for other clusters must not apply.
    builder.environment().keySet().retainAll(List.of("PATH"));
    Process process = builder.start();
    processes.push(process);
    return process;
  }

  private void createKeys() throws IOException, InterruptedException {
    for (String arguments :
        List.of(
            "ecparam -name prime256v1 -genkey -noout -out accounts.key",
            "ecparam -name prime256v1 -genkey -noout -out tls.key",
            "req -x509 -key tls.key -out tls.crt -days 30 -subj /CN=kubernetes -addext"
                + " subjectAltName=DNS:kubernetes.default.svc,IP:198.51.100.1,IP:"
                + LOOPBACK)) {
      if (launch("openssl", arguments.split(" ")).waitFor() != 0) {
        throw failure("openssl");
      }
    }
  }

  private void startServers() throws IOException, InterruptedException {
    String clientUrl = "http://" + LOOPBACK + ":" + FreePorts.one();
    String peerUrl = "http://" + LOOPBACK + ":" + FreePorts.one();
    int port = FreePorts.one();
    createAdministrator("https://" + LOOPBACK + ":" + port);
    Process etcd =
        launch(
            "etcd",
            "--data-dir=etcd",
            "--unsafe-no-fsync",
            "--listen-client-urls=" + clientUrl,
            "--advertise-client-urls=" + clientUrl,
            "--listen-peer-urls=" + peerUrl,
            "--initial-advertise-peer-urls=" + peerUrl,
            "--initial-cluster=default=" + peerUrl);
    // A loopback address cannot be advertised. Without a reconciler, the placeholder is not used.
    Process apiServer =
        launch(
            "kube-apiserver",
            "--etcd-servers=" + clientUrl,
            "--bind-address=" + LOOPBACK,
            "--secure-port=" + port,
            "--advertise-address=192.0.2.1",
            "--endpoint-reconciler-type=none",
            "--tls-cert-file=tls.crt",
            "--tls-private-key-file=tls.key",
            "--token-auth-file=tokens.csv",
            "--authorization-mode=RBAC",
            "--enable-admission-plugins=OwnerReferencesPermissionEnforcement",
            "--service-account-key-file=accounts.key",
            "--service-account-signing-key-file=accounts.key",
            "--service-account-issuer=https://kubernetes.default.svc",
            "--service-cluster-ip-range=198.51.100.0/24");
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    while (!isReady()) {
      if (apiServer.waitFor(1, TimeUnit.SECONDS) || System.nanoTime() - deadline > 0) {
        throw failure(etcd.isAlive() ? "kube-apiserver" : "etcd");
      }
    }
  }

  private boolean isReady() throws IOException, InterruptedException {
    Process kubectl =
        launch(
            "kubectl", "--kubeconfig=admin.conf", "--request-timeout=10s", "get", "--raw=/readyz");
    return kubectl.waitFor() == 0;
  }

  private void createAdministrator(String url) throws IOException {
    UUID token = UUID.randomUUID();
    Files.writeString(directory.resolve("tokens.csv"), token + ",admin,1,system:masters\n");
    Files.writeString(
        kubeconfig(),
        """
        apiVersion: v1
        kind: Config
        current-context: test
        contexts: [{name: test, context: {cluster: test, user: admin}}]
        clusters: [{name: test, cluster: {server: "%s", certificate-authority: "%s"}}]
        users: [{name: admin, user: {token: "%s"}}]
        """
            .formatted(url, certificate(), token));
  }

  private Path log(String name) {
    return directory.resolve(name + ".log");
  }

  private IOException failure(String name) throws IOException {
    List<String> lines = Files.readAllLines(log(name));
    List<String> last = lines.subList(Math.max(0, lines.size() - 10), lines.size());
    return new IOException(name + " failed:\n" + String.join("\n", last));
  }

  /** Kills all programs. The caller deletes the directory. */
  @Override
  public void close() {
    for (Process process = processes.poll(); process != null; process = processes.poll()) {
      process.destroyForcibly().onExit().join();
    }
  }
}
