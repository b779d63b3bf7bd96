package io.baton.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Inspects the built distribution, which the archive, the package and the image all contain. */
final class DistributionIT {
  private static final Path HOME = Path.of(System.getProperty("baton.home"));
  private static final Path SOURCES = HOME.resolve("../../..").normalize();

  @ParameterizedTest
  @CsvSource({
    "x86-64, linux64",
    "x86, linux32",
    "aarch64, linux-aarch64",
    "ppc64le, linux-ppc64le",
    "s390x, linux-s390x",
    "riscv64, linux-riscv64"
  })
  void everyReleasedLinuxArchitectureHasItsNativeLibraries(String jna, String rocksDb)
      throws IOException {
    try (ZipFile jar = new ZipFile(HOME.resolve(jar("rocksdbjni")).toFile())) {
      assertThat(jar.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".so")))
          .contains("librocksdbjni-" + rocksDb + ".so", "librocksdbjni-" + rocksDb + "-musl.so");
    }
    assertThat(HOME.resolve("lib/native/com/sun/jna/linux-" + jna + "/libjnidispatch.so"))
        .isNotEmptyFile();
  }

  @Test
  void theDistributionIsAlsoWhereTheFirstReleasesBuiltIt() throws IOException {
    Path earlier = SOURCES.resolve("client/cli/target/baton");

    assertThat(earlier.resolve("bin/baton")).isExecutable();
    assertThat(jars(earlier)).isEqualTo(jars(HOME));
  }

  @Test
  void everyJarIsShippedWithTheTermsOfItsLicense() throws IOException {
    assertThat(jars(HOME))
        .isNotEmpty()
        .allSatisfy(jar ->
            assertThat(shippedTexts(jar))
                .containsAnyOf(
                    "TERMS AND CONDITIONS FOR USE",
                    "Permission is hereby granted",
                    "Redistribution and use in source and binary forms",
                    "TERMS OF THIS ECLIPSE PUBLIC LICENSE"));
  }

  @ParameterizedTest
  @CsvSource({
    "animal-sniffer-annotations, codehaus.org",
    "grpc-netty-shaded, nghttp2",
    "micrometer-core, VMware",
    "prometheus-metrics-core, The Prometheus Authors",
    "prometheus-metrics-exposition-formats, Copyright 2008 Google Inc.",
    "protobuf-java, Copyright 2008 Google Inc.",
    "protobuf-java-util, Copyright 2008 Google Inc.",
    "ratis-thirdparty-misc, nghttp2",
    "ratis-thirdparty-misc, Copyright 2008 Google Inc.",
    "rocksdbjni, The LevelDB Authors"
  })
  void copyrightNoticesAreShipped(String artifact, String notice) throws IOException {
    assertThat(shippedTexts(jar(artifact))).contains(notice);
  }

  @Test
  @Tag(Tier.SLOW)
  void theBuildFailsForEveryKindOfMissingNotice(@TempDir Path root) throws Exception {
    Path lib = Files.createDirectory(root.resolve("lib"));
    for (String artifact : List.of("listed", "unlisted")) {
      new ZipOutputStream(Files.newOutputStream(lib.resolve(artifact + "-1.jar"))).close();
    }
    Files.createSymbolicLink(root.resolve("dangling.txt"), Path.of("moved.txt"));
    Files.createFile(root.resolve("empty.txt"));
    Files.writeString(
        Files.createDirectory(root.resolve("deploy")).resolve("licenses.txt"),
        """
        listed  MIT jar
        listed  -   absent.txt
        listed  -   dangling.txt
        listed  -   empty.txt
        renamed MIT jar
        """);

    Process step =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                SOURCES.resolve("deploy/src/build/CollectLicenses.java").toString(),
                root.toString(),
                root.toString())
            .start();

    assertThat(new String(step.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains(
            "unlisted-1.jar has no license",
            "listed-1.jar contains no license text",
            "absent.txt is missing",
            "dangling.txt is missing",
            "empty.txt is missing",
            "renamed matches no jar");
    assertThat(step.waitFor()).isEqualTo(1);
  }

  /** Returns the contents of all files that the index lists for a jar. */
  private static String shippedTexts(String jar) throws IOException {
    Path licenses = HOME.resolve("licenses");
    List<String> files =
        Files.readAllLines(licenses.resolve("INDEX.txt")).stream()
            .dropWhile(line -> !line.equals(jar))
            .takeWhile(line -> !line.isEmpty())
            .filter(line -> line.startsWith("    "))
            .toList();
    StringBuilder texts = new StringBuilder();
    for (String file : files) {
      texts.append(Files.readString(licenses.resolve(file.strip()), StandardCharsets.ISO_8859_1));
    }
    return texts.toString();
  }

  private static String jar(String artifact) throws IOException {
    return jars(HOME).stream()
        .filter(jar -> jar.matches("lib/" + artifact + "-\\d.*"))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> jars(Path home) throws IOException {
    try (Stream<Path> files = Files.walk(home.resolve("lib"))) {
      return files
          .map(file -> home.relativize(file).toString())
          .filter(name -> name.endsWith(".jar"))
          .sorted()
          .toList();
    }
  }
}
