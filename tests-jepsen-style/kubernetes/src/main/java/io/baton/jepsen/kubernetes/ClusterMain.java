package io.baton.jepsen.kubernetes;

import io.baton.jepsen.kubernetes.node.KubernetesCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs an empty cluster for {@code scripts/kubernetes up} until the process is killed. */
public final class ClusterMain {
  private ClusterMain() {}

  /** The argument is the cluster's directory, where the file "ready" appears. */
  public static void main(String[] args) throws IOException, InterruptedException {
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, failure) -> {
              failure.printStackTrace();
              System.exit(1);
            });
    KubernetesCluster.start(Path.of(args[0]));
    Files.createFile(Path.of(args[0], "ready"));
    Thread.currentThread().join();
  }
}
