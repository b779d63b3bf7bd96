package io.baton.run.unit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.tls.AtomicFile;
import io.baton.tls.Directories;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Reads, writes and deletes the drop-ins that keep a group's units from starting by themselves. */
record DropIns(UnitLayout layout) {
  /** The kernel's default timer slack is 50 µs. A few more have no noticeable effect. */
  private static final int FIRST_MARK = 50_001;

  private static final int MARKS = 9_000;

  /** Returns the units that have a drop-in of this group. */
  List<String> units() throws IOException {
    return readAll().entrySet().stream()
        .filter(each -> isOwn(each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Throws an {@link IllegalArgumentException} if another group has one of the units. */
  void requireAvailable(Set<String> units) throws IOException {
    readAll()
        .forEach((unit, text) -> {
          if (units.contains(unit) && !isOwn(text)) {
            throw new IllegalArgumentException(
                "--unit: %s belongs to the group %2$s; give it back with: baton run %2$s --uninstall"
                    .formatted(unit, value(text, UnitLayout.OWNER_KEY)));
          }
        });
  }

  /** Returns the timer slack that the group's drop-ins have, or one that no other group has. */
  int mark() throws IOException {
    Set<String> taken = new HashSet<>();
    for (String text : readAll().values()) {
      String mark = value(text, UnitLayout.MARK_KEY);
      if (isOwn(text) && mark.matches("5\\d{4}") && Integer.parseInt(mark) >= FIRST_MARK) {
        return Integer.parseInt(mark);
      }
      taken.add(mark);
    }
    int mark = FIRST_MARK + Math.floorMod(layout.group().hashCode(), MARKS);
    while (taken.contains(Integer.toString(mark))) {
      mark++;
    }
    return mark;
  }

  /** Returns whether the units have their drop-ins, which {@code systemctl revert} deletes. */
  boolean areIntact(Set<String> units, int mark) {
    try {
      for (String unit : units) {
        if (!Files.readString(layout.dropInFile(unit)).equals(layout.dropIn(unit, mark))) {
          return false;
        }
      }
      return true;
    } catch (IOException missing) {
      return false;
    }
  }

  void write(Set<String> units, int mark) throws IOException {
    for (String unit : units) {
      replace(layout.dropInFile(unit), layout.dropIn(unit, mark), "rw-r--r--");
    }
  }

  void delete() throws IOException {
    for (String unit : units()) {
      Path file = layout.dropInFile(unit);
      Files.delete(file);
      try {
        Files.delete(Objects.requireNonNull(file.getParent()));
      } catch (DirectoryNotEmptyException e) {
        // The administrator's own drop-ins stay.
      }
    }
  }

  /** Replaces a file atomically, and returns when the change would survive a power failure. */
  static void replace(Path file, String text, String permissions) throws IOException {
    replace(file, text.getBytes(UTF_8), permissions);
  }

  static void replace(Path file, byte[] bytes, String permissions) throws IOException {
    Path directory = Objects.requireNonNull(file.getParent());
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    AtomicFile.replaceDurably(
        file,
        AtomicFile.createTemporaryFor(file),
        out -> out.write(bytes),
        next -> Files.setPosixFilePermissions(next, PosixFilePermissions.fromString(permissions)));
    Directories.sync(Objects.requireNonNull(directory.getParent()));
  }

  /** Returns the drop-ins of all groups, by unit. */
  private Map<String, String> readAll() throws IOException {
    Map<String, String> texts = new TreeMap<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(layout.unitDirectory(), "*.d")) {
      for (Path directory : found) {
        String unit = directory.getFileName().toString().replaceFirst("\\.d$", "");
        if (Files.exists(layout.dropInFile(unit))) {
          texts.put(unit, Files.readString(layout.dropInFile(unit)));
        }
      }
    }
    return texts;
  }

  private boolean isOwn(String text) {
    String owner = value(text, UnitLayout.OWNER_KEY);
    return owner.equals(layout.group());
  }

  private static String value(String text, String key) {
    return text.lines()
        .filter(line -> line.startsWith(key))
        .map(line -> line.substring(key.length()))
        .findFirst()
        .orElse("");
  }
}
