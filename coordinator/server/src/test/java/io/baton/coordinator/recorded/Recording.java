package io.baton.coordinator.recorded;

import io.baton.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** One of the archives that {@code scripts/record-data} has written for a release. */
record Recording(Release release, String name) {
  /** The coordinators whose data directories are recorded. */
  static final List<String> COORDINATORS = List.of("n1", "n2", "n3");

  /** Returns the names of the archives with data directories, which every release has. */
  static List<String> directoryNames() {
    return List.of("killed", "stopped", "killed-with-snapshot", "stopped-with-snapshot");
  }

  static Stream<Recording> directories() {
    return Stream.of(Release.values())
        .flatMap(release -> directoryNames().stream().map(name -> new Recording(release, name)));
  }

  /** Returns the backups. The first release could not write one. */
  static Stream<Recording> backups() {
    return Stream.of(Release.values()).skip(1).map(Recording::backupOf);
  }

  static Recording backupOf(Release release) {
    return new Recording(release, "backup");
  }

  /** Returns the contents of a file in the archive. */
  byte[] read(String file) throws IOException {
    try (ZipFile zip = open()) {
      return zip.getInputStream(zip.getEntry(file)).readAllBytes();
    }
  }

  /** Returns what the release reported as its contents. */
  Report report() throws IOException {
    return Report.parse(read("report.json"));
  }

  /** Unpacks the archive into a new subdirectory, and returns that subdirectory. */
  Path unpack(Path parent) throws IOException {
    Path directory = Files.createTempDirectory(parent, release.version());
    try (ZipFile zip = open()) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        Path path = directory.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(path);
        } else {
          Files.copy(zip.getInputStream(entry), path);
        }
      }
    }
    return directory;
  }

  private ZipFile open() throws IOException {
    return new ZipFile(Path.of("src/test/resources/recorded", this + ".zip").toFile());
  }

  @Override
  public String toString() {
    return release.version() + "/" + name;
  }
}
