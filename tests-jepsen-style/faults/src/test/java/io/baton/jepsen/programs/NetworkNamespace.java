package io.baton.jepsen.programs;

import io.baton.jepsen.machine.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** An empty network namespace that stands for one machine's network interfaces. */
final class NetworkNamespace implements AutoCloseable {
  private final ChildProcess holder;

  NetworkNamespace() {
    holder =
        ChildProcess.start("namespace", new ProcessBuilder(Tools.unshare("--net", "sleep", "600")));
    // Until unshare has executed sleep, the holder may still be in the test's own namespace.
    Path name = Path.of("/proc/" + holder.process().pid(), "comm");
    Scenario.await("the network namespace exists").until(() -> Tools.text(name).equals("sleep\n"));
  }

  /** Returns a shell line that runs {@code ip} in the namespace. */
  String ip(String arguments) {
    String user = Tools.ROOT ? "" : " --user --preserve-credentials";
    return "nsenter --target " + holder.process().pid() + user + " --net ip " + arguments;
  }

  boolean hasAddress(String address) throws IOException, InterruptedException {
    return Tools.output(List.of("sh", "-c", ip("addr show"))).contains(address);
  }

  @Override
  public void close() {
    holder.kill9();
  }
}
