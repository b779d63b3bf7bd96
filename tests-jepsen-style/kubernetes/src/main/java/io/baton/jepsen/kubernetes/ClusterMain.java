package io.baton.jepsen.kubernetes;

import io.baton.jepsen.kubernetes.node.KubernetesCluster;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs an empty cluster for {@code scripts/kubernetes up} until the process is killed. */
public final class ClusterMain {
  private ClusterMain() {}

  /**
   * Runs the cluster in the directory that the argument names, where the file "ready" appears. The
   * argument "install" instead installs the programs, and prints the PATH that contains them.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, failure) -> {
              failure.printStackTrace();
              System.exit(1);
            });
    if (args[0].equals("install")) {
      List.of(Need.NAMESPACES, Need.KUBERNETES, Need.PACKAGING, Need.CURL, Need.PYTHON)
          .forEach(Need::install);
      System.out.println(String.join(":", Programs.searchPath()));
      return;
    }
    KubernetesCluster.start(Path.of(args[0]));
    Files.createFile(Path.of(args[0], "ready"));
    Thread.currentThread().join();
  }
}
