package io.baton.jepsen.bench.systems;

import io.baton.testing.Checkout;
import io.baton.testing.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The etcd of Debian 13, which is version 3.5. It is unpacked into the cache, not installed. */
public final class EtcdProgram {
  private static final String DOWNLOAD =
      """
      mkdir -p "$1/lists/partial" && cd "$1"
      echo 'deb http://deb.debian.org/debian trixie main' >sources.list
      set -- -q -o "Dir::Etc::SourceList=$1/sources.list" -o Dir::Etc::SourceParts=/nonexistent \\
        -o "Dir::State::Lists=$1/lists" -o "Dir::Cache=$1" -o Acquire::Languages=none
      apt-get "$@" update
      apt-get "$@" download etcd-server
      dpkg -x etcd-server_*.deb unpacked
      unpacked/usr/bin/etcd --version
      mv unpacked/usr/bin/etcd etcd
      """;

  /** The program, or the one on the search path if the download fails. */
  static final String PATH = find();

  private EtcdProgram() {}

  /** Downloads the program ahead of a benchmark that runs in a sandbox without a network. */
  public static void main(String[] args) {
    System.out.println("Using " + PATH);
  }

  private static String find() {
    Path directory = Checkout.cache().resolve("etcd-3.5");
    try {
      if (!Files.exists(directory.resolve("etcd"))) {
        Programs.run(
            Checkout.root(), List.of("bash", "-ec", DOWNLOAD, "download", directory.toString()));
      }
      return directory.resolve("etcd").toString();
    } catch (IllegalStateException e) {
      System.err.println("Cannot download etcd 3.5; using the installed etcd: " + e.getMessage());
      return "etcd";
    }
  }

  static String version() {
    String output = Programs.run(Checkout.root(), List.of(PATH, "--version"));
    return output.replaceFirst("(?s).*etcd Version: (\\S+).*", "$1");
  }
}
