package io.baton.coordinator.disk;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A failed read or write in words: where, and why. Java says one of them, rarely both. */
public final class FileErrors {
  private FileErrors() {}

  /** One line that names the place, or what in it made trouble. */
  public static String at(Path place, IOException failure) {
    String why = why(failure);
    return why.contains(place.toString()) ? why : place + ": " + why;
  }

  private static String why(IOException failure) {
    if (failure instanceof FileSystemException file && file.getReason() == null) {
      return file.getFile() + ": " + reason(file);
    }
    String message = failure.getMessage();
    return message == null ? failure.toString() : message;
  }

  private static String reason(FileSystemException failure) {
    if (failure instanceof NoSuchFileException) {
      return "there is no such file or directory";
    }
    if (failure instanceof AccessDeniedException) {
      return "permission denied";
    }
    return failure instanceof FileAlreadyExistsException
        ? "it exists already, and is no directory"
        : failure.getClass().getSimpleName();
  }
}
