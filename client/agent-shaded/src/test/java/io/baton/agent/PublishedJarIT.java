package io.baton.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/**
 * Tests the shaded agent jar that the build has just produced, which is the artifact that services
 * depend on.
 */
@Tag("slow")
class PublishedJarIT {
  private static final Path JAR = Path.of(System.getProperty("baton.agent.jar"));
  private static final Path POM = Path.of(System.getProperty("baton.agent.pom"));
  private static final Pattern UNRELOCATED =
      Pattern.compile(
          "(?<![/.])(?:com/google|io/grpc|io/netty|io/perfmark|org/pcollections|io/baton/proto|io/baton/metrics)/\\w+");

  /** Optional classes that the libraries look for, and the names of events and attribute keys. */
  private static final Pattern OPTIONAL =
      Pattern.compile(
          "epoll|tcnative|google.app|binder|census|okhttp|override|perfmark.impl|netty.(Alloc|Realloc|Free)|[A-Z]_");

  @Test
  void thirdPartyClassesAreRelocated() throws IOException {
    List<String> unrelocated = new ArrayList<>();
    try (JarFile jar = new JarFile(JAR.toFile())) {
      for (JarEntry entry : (Iterable<JarEntry>) jar.stream()::iterator) {
        String name = entry.getName();
        if (!name.startsWith("io/") && !name.startsWith("META-INF/")) {
          unrelocated.add(name);
        }
        if (name.endsWith(".class")) {
          UNRELOCATED
              .matcher(name + " " + read(jar, name))
              .results()
              .forEach(use -> unrelocated.add(name + " uses " + use.group()));
        }
      }
    }
    assertThat(unrelocated).containsExactly("module-info.class");
  }

  @Test
  void unusedClassesAreLeftOut() throws IOException {
    try (JarFile jar = new JarFile(JAR.toFile())) {
      assertThat(jar.stream().map(JarEntry::getName))
          .filteredOn(name -> name.matches(".*(AdminServiceGrpc|/CacheBuilder|/spdy/).*class"))
          .isEmpty();
    }
  }

  /** The build follows class references, but does not see a name that is used for reflection. */
  @Test
  void noClassThatIsLoadedByNameIsLeftOut() throws IOException {
    Pattern className =
        Pattern.compile("io\\.baton\\.agent\\.shaded\\.([a-z0-9]+\\.)+[A-Z][\\w$]*");
    Set<String> missing = new TreeSet<>();
    try (JarFile jar = new JarFile(JAR.toFile())) {
      for (String name : jar.stream().map(JarEntry::getName).toList()) {
        if (!name.contains("BlockHound")) {
          className.matcher(read(jar, name)).results().forEach(use -> missing.add(use.group()));
        }
      }
      missing.removeIf(name -> jar.getEntry(name.replace('.', '/') + ".class") != null);
    }
    missing.removeIf(OPTIONAL.asPredicate());
    assertThat(missing).isEmpty();
  }

  @Test
  void licencesAreInTheJar() throws IOException {
    try (JarFile jar = new JarFile(JAR.toFile())) {
      assertThat(read(jar, "META-INF/LICENSE")).contains("Apache License");
      assertThat(read(jar, "META-INF/NOTICE"))
          .contains(
              "gRPC Java 1.", "Netty", "Protocol Buffers 4.", "Guava 3", "Gson 2.", "PerfMark");
      assertThat(read(jar, "META-INF/license/LICENSE.protobuf.txt")).contains("Google Inc.");
      assertThat(read(jar, "META-INF/license/LICENSE.netty-parts.txt")).contains("nghttp2");
    }
  }

  @Test
  void onlySlf4jAndJspecifyRemainDependencies() throws IOException {
    String inherited =
        Files.readString(POM)
            .replaceAll("(?s)<dependency>((?!</dependency>).)*<scope>provided</scope>", "");
    assertThat(Pattern.compile("<artifactId>(.*?)</artifactId>").matcher(inherited).results())
        .extracting(artifact -> artifact.group(1))
        .containsExactly("baton-agent", "slf4j-api", "jspecify");
  }

  @Test
  void sourcesAndJavadocJarsAreBuilt() throws IOException {
    assertThat(namesIn("sources")).contains("io/baton/agent/Agent.java");
    assertThat(namesIn("javadoc")).contains("io/baton/agent/Agent.html");
  }

  @Test
  void worksOnTheClassPathWithOnlySlf4j() throws Exception {
    URL[] urls = {JAR.toUri().toURL(), jarOf(Logger.class).toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader())) {
      startRuntime(loader);
    }
  }

  @Test
  void worksAsAModuleWithOnlySlf4jAndJspecify() throws Exception {
    ModuleFinder path = ModuleFinder.of(JAR, jarOf(Logger.class), jarOf(NullMarked.class));
    Configuration modules =
        ModuleLayer.boot()
            .configuration()
            .resolve(path, ModuleFinder.of(), Set.of("io.baton.agent"));
    startRuntime(
        ModuleLayer.boot()
            .defineModulesWithOneLoader(modules, ClassLoader.getPlatformClassLoader())
            .findLoader("io.baton.agent"));
  }

  @Test
  void metricsEndpointNamesTheMissingDependencyWithoutMicrometer() throws Exception {
    assertThat(fetchMetricsWith(List.of()))
        .startsWith("501 ")
        .contains("micrometer-registry-prometheus");
  }

  @Test
  void metricsEndpointUsesTheMicrometerOfTheService() throws Exception {
    List<Path> micrometer =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .filter(
                jar -> String.valueOf(jar.getFileName()).matches("(micrometer|prometheus|Hdr).*"))
            .toList();
    assertThat(fetchMetricsWith(micrometer))
        .startsWith("200 ")
        .contains("baton_agent_active{group=\"g\",member=\"m\"} 0.0")
        .containsPattern("baton_build_info.*version=\"\\d");
  }

  /**
   * Starts an agent with the given libraries on its class path, and returns the status code and
   * body of its {@code /metrics} response. The agent's only coordinator is a socket that never
   * responds.
   */
  private static String fetchMetricsWith(List<Path> libraries) throws Exception {
    List<URL> urls =
        new ArrayList<>(List.of(JAR.toUri().toURL(), jarOf(Logger.class).toUri().toURL()));
    for (Path library : libraries) {
      urls.add(library.toUri().toURL());
    }
    try (URLClassLoader loader =
            new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        ServerSocket silent = listen()) {
      String http;
      try (ServerSocket free = listen()) {
        http = "127.0.0.1:" + free.getLocalPort();
      }
      Object builder = loader.loadClass("io.baton.agent.Agent").getMethod("builder").invoke(null);
      Class<?> type = builder.getClass();
      Object endpoints = new String[] {"127.0.0.1:" + silent.getLocalPort()};
      type.getMethod("endpoints", String[].class).invoke(builder, endpoints);
      type.getMethod("group", String.class).invoke(builder, "g");
      type.getMethod("member", String.class).invoke(builder, "m");
      type.getMethod("http", String.class).invoke(builder, http);
      type.getMethod("closeTimeout", Duration.class).invoke(builder, Duration.ofMillis(100));
      AutoCloseable agent = (AutoCloseable) type.getMethod("start").invoke(builder);
      try (agent) {
        HttpResponse<String> page =
            HttpClient.newHttpClient()
                .send(
                    HttpRequest.newBuilder(URI.create("http://" + http + "/metrics")).build(),
                    HttpResponse.BodyHandlers.ofString());
        return page.statusCode() + " " + page.body();
      }
    }
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  /** Starts and closes a runtime, which exercises the shaded gRPC and protobuf classes. */
  private static void startRuntime(ClassLoader loader) throws Exception {
    Class<?> runtime = loader.loadClass("io.baton.agent.runtime.AgentRuntime");
    assertThat(runtime.getProtectionDomain().getCodeSource().getLocation())
        .isEqualTo(JAR.toUri().toURL());
    ((AutoCloseable) runtime.getConstructor().newInstance()).close();
  }

  private static Path jarOf(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  private static List<String> namesIn(String classifier) throws IOException {
    String name = JAR.getFileName().toString().replace(".jar", "-" + classifier + ".jar");
    try (JarFile jar = new JarFile(JAR.resolveSibling(name).toFile())) {
      return jar.stream().map(JarEntry::getName).toList();
    }
  }

  /** Reads a jar entry as ISO 8859-1, so that each byte becomes one character. */
  private static String read(JarFile jar, String name) throws IOException {
    try (InputStream bytes = jar.getInputStream(jar.getEntry(name))) {
      return new String(bytes.readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }
}
