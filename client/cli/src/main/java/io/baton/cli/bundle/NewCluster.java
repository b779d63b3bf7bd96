package io.baton.cli.bundle;

import io.baton.tls.Directories;
import io.baton.tls.PrivateFile;
import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Writes a new cluster's CA, bundles and admin credentials: either all of them, or none. */
public final class NewCluster {
  /** For how long installing one of the new bundles orders the bootstrap. */
  private static final Duration BOOTSTRAP_WINDOW = Duration.ofHours(1);

  private NewCluster() {}

  /**
   * Writes the CA directory, and everything else beside it.
   *
   * @throws FileAlreadyExistsException if any of the files exists, before anything is written
   */
  public static void write(
      ClusterLayout layout, List<String> sharedNames, Path ca, Instant caUntil, Instant until)
      throws IOException, GeneralSecurityException {
    Path absolute = ca.toAbsolutePath().normalize();
    Path parent = Objects.requireNonNullElse(absolute.getParent(), absolute);
    List<Issuance> issuances = new ArrayList<>();
    layout.coordinators().forEach(own -> issuances.add(Issuance.ofCoordinator(layout, own)));
    issuances.add(Issuance.ofDirectory(ClusterLayout.ADMIN, List.of(), ClusterLayout.ADMIN));
    // The CA is moved first. If the machine fails after that, "certs renew" writes the rest.
    List<Path> targets = new ArrayList<>(List.of(absolute));
    issuances.forEach(each -> targets.add(parent.resolve(each.output())));
    for (Path target : targets) {
      if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
        throw new FileAlreadyExistsException(target.toString());
      }
    }

    Files.createDirectories(parent);
    try (ScratchDirectory stage = ScratchDirectory.in(parent)) {
      // A temporary directory is private, and stays so under its new name.
      Path stagedCa = stage.path().resolve(absolute.getFileName());
      Files.move(Files.createTempDirectory(stage.path(), "ca"), stagedCa);
      var _ = Authority.create(stagedCa, caUntil);
      CaDirectory directory = new CaDirectory(stagedCa);
      if (!sharedNames.isEmpty()) {
        directory.setSharedNames(sharedNames);
      }
      new CurrentLayout(directory).write(layout);
      Instant bootstrapUntil = Instant.now().plus(BOOTSTRAP_WINDOW);
      for (Issuance each : issuances) {
        if (each.form() == Issuance.Form.COORDINATOR) {
          Bundle bundle = directory.withCertificate(each, until).bootstrappingUntil(bootstrapUntil);
          PrivateFile.write(directory.output(each), bundle.toJson());
        } else {
          directory.issue(each, until);
        }
        directory.record(each);
      }
      moveAll(stage.path(), targets);
    }
    Directories.sync(parent);
  }

  private static void moveAll(Path stage, List<Path> targets) throws IOException {
    List<Path> moved = new ArrayList<>();
    try {
      for (Path target : targets) {
        moved.add(Files.move(stage.resolve(target.getFileName()), target));
      }
    } catch (IOException e) {
      for (Path target : moved) {
        Files.move(target, stage.resolve(target.getFileName()));
      }
      throw e;
    }
  }
}
