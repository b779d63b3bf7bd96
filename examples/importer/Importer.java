import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.baton.agent.Agent;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * Imports the CSV files of a shared directory, on one instance at a time.
 *
 * <p>Usage: {@code java Importer.java MEMBER DIRECTORY}
 */
public class Importer {
  public static void main(String[] args) throws IOException, InterruptedException {
    Path inbox = Path.of(args[1]);
    Files.createDirectories(inbox.resolve("done"));
    try (Agent agent =
        Agent.builder()
            .endpoints(System.getenv("BATON_ENDPOINTS"))
            .group("importer")
            .createGroup(Map.of()) // with the default settings, if it does not exist
            .member(args[0])
            .progress("import", Duration.ofSeconds(30)) // a standby takes over if the loop hangs
            .checksWhileActive(true) // a standby does not run the loop
            .start()) {
      GroupHandle group = agent.group();
      group.ready();
      group.runWhileActive(lease -> importWhileActive(group, lease, inbox));
    }
  }

  /** An exception gives up the lease, so that another instance can try. */
  private static void importWhileActive(GroupHandle group, Lease lease, Path inbox)
      throws IOException, InterruptedException {
    while (true) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(inbox, "*.csv")) {
        for (Path file : files) {
          if (lease.isReleaseRequested()) {
            return; // a handover is waiting
          }
          lease.assertValid(); // throws if the lease has expired
          importFile(file, lease.epoch());
          Files.move(file, inbox.resolve("done").resolve(file.getFileName()), ATOMIC_MOVE);
          group.progress("import");
        }
      }
      group.progress("import");
      Thread.sleep(1_000); // interrupted when the role ends
    }
  }

  /** Replace this with your work, and pass the epoch to whatever it writes to. */
  private static void importFile(Path file, long epoch) throws IOException {
    int rows = Files.readAllLines(file).size();
    System.out.println("imported " + file.getFileName() + ": " + rows + " rows, epoch " + epoch);
  }
}
