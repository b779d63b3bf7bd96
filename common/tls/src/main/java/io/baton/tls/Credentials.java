package io.baton.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * What a process proves itself with, and whom it trusts, as its files say now. New connections use
 * what was read last; files that can't be used change nothing. Thread-safe.
 */
public final class Credentials implements AutoCloseable {
  /** Names the directory of a client's files. */
  public static final String VARIABLE = "BATON_CREDENTIALS";

  /** The same as a system property, which counts before the variable. */
  public static final String PROPERTY = "baton.credentials";

  /** Of a process that speaks plaintext. */
  public static final Credentials NONE = new Credentials(() -> Texts.NONE, any -> {});

  private static final long LOOK_SECONDS = 1;

  private final Source source;
  private final Demand demand;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile Texts texts = Texts.NONE;
  private volatile @Nullable Keys keys;

  private interface Source {
    Texts read() throws IOException;
  }

  private interface Parser<T> {
    T parse(String text) throws GeneralSecurityException;
  }

  /** A file's content; empty where there is no such file. */
  private record Text(Path file, String content) {
    static final Text NONE = new Text(Path.of(""), "");

    static Text of(Path file) throws IOException {
      try {
        return new Text(
            file, new String(Files.readAllBytes(file), UTF_8).replace("\uFEFF", "").strip());
      } catch (NoSuchFileException e) {
        return new Text(file, "");
      } catch (IOException e) {
        throw new IOException(file + " can't be read: " + e, e);
      }
    }

    boolean isThere() {
      return !content.isEmpty();
    }

    Text required() throws IOException {
      if (!isThere()) {
        throw new IOException(file + " is missing, or empty");
      }
      return this;
    }

    <T> T as(Parser<T> parser) throws IOException {
      try {
        return parser.parse(required().content);
      } catch (GeneralSecurityException e) {
        throw new IOException(file + ": " + e.getMessage(), e);
      }
    }
  }

  private record Texts(Text ca, Text certificate, Text key, Text token) {
    static final Texts NONE = new Texts(Text.NONE, Text.NONE, Text.NONE, Text.NONE);
  }

  /** What keys have to fulfil, at the start and at each renewal. */
  public interface Demand {
    /** Throws where they don't. */
    void check(Keys keys) throws CertificateException;
  }

  private Credentials(Source source, Demand demand) {
    this.demand = demand;
    this.source = source;
  }

  /** A coordinator's. The message of a failure names the file. */
  public static Credentials of(Path ca, Path certificate, Path key, Demand demand)
      throws IOException {
    return read(
        () -> new Texts(Text.of(ca), Text.of(certificate).required(), Text.of(key), Text.NONE),
        demand);
  }

  /**
   * A client's: {@code ca.crt}, and {@code tls.crt} with {@code tls.key}, or {@code token}. A file
   * {@code insecure} lets it speak plaintext until {@code ca.crt} comes; there is no way back.
   *
   * @throws IllegalArgumentException they can't be used; the message names the file
   */
  public static Credentials in(Path directory) {
    try {
      return read(() -> textsIn(directory), any -> {});
    } catch (IOException e) {
      throw new IllegalArgumentException("credentials: " + e.getMessage(), e);
    }
  }

  /** As {@link #in} the directory that this process was told of; {@link #NONE} without one. */
  public static Credentials ofThisProcess() {
    return named(System.getProperty(PROPERTY, System.getenv(VARIABLE)));
  }

  /** The same for a directory's name, or none. */
  public static Credentials named(@Nullable String directory) {
    return directory == null || directory.isEmpty() ? NONE : in(Path.of(directory));
  }

  private static Texts textsIn(Path directory) throws IOException {
    Text ca = Text.of(directory.resolve("ca.crt"));
    return !ca.isThere() && Files.exists(directory.resolve("insecure"))
        ? Texts.NONE
        : new Texts(
            ca,
            Text.of(directory.resolve("tls.crt")),
            Text.of(directory.resolve("tls.key")),
            Text.of(directory.resolve("token")));
  }

  private static Credentials read(Source source, Demand demand) throws IOException {
    Credentials credentials = new Credentials(source, demand);
    credentials.reload();
    return credentials;
  }

  /** Reads the files again; whether they have changed. Blocks for the disk. */
  public synchronized boolean reload() throws IOException {
    Texts next = source.read();
    if (next.equals(texts) || next.equals(Texts.NONE)) {
      return false;
    }
    if (!next.token().content().matches("[!-~]*")) {
      throw new IOException(next.token().file() + ": holds more than a token");
    }
    List<X509Certificate> authorities = next.ca().as(Pem::certificates);
    boolean own = next.certificate().isThere() || next.key().isThere() || canServe();
    List<X509Certificate> chain = own ? next.certificate().as(Pem::certificates) : List.of();
    try {
      Keys fresh =
          new Keys(
              authorities, chain, own ? next.key().as(text -> Pem.key(text, chain.get(0))) : null);
      demand.check(fresh);
      keys = fresh;
    } catch (GeneralSecurityException e) {
      throw new IOException(next.certificate().file() + ": " + e.getMessage(), e);
    }
    texts = next;
    return true;
  }

  /** Looks at the files every second until it is closed, on a thread of its own. */
  public Credentials renewing(Consumer<String> info, Consumer<String> warning) {
    if (!equals(NONE)) {
      Thread thread = new Thread(() -> renew(info, warning), "baton-credentials");
      thread.setDaemon(true);
      thread.start();
    }
    return this;
  }

  private void renew(Consumer<String> info, Consumer<String> warning) {
    String said = "";
    while (!closesSoon()) {
      try {
        if (reload()) {
          info.accept("credentials were renewed" + validity());
        }
        said = "";
      } catch (IOException | RuntimeException e) {
        String problem = "keeps the credentials that it has: " + e.getMessage();
        if (!problem.equals(said)) {
          warning.accept(problem);
        }
        said = problem;
      }
    }
  }

  private boolean closesSoon() {
    try {
      return closed.await(LOOK_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  private String validity() {
    return canServe() ? ", valid until " + keys().chain().get(0).getNotAfter().toInstant() : "";
  }

  /** Whether it speaks TLS; once true, it stays so. */
  public boolean isSecure() {
    return keys != null;
  }

  /** Whether it has a certificate of its own; once true, it stays so. */
  public boolean canServe() {
    return isSecure() && !keys().chain().isEmpty();
  }

  /** The present ones, where it {@link #isSecure}. */
  public Keys keys() {
    return Objects.requireNonNull(keys, "no TLS");
  }

  /** Empty where it has none. */
  String token() {
    return texts.token().content();
  }

  /** Something that is dear to make of keys. */
  public interface Making<T> {
    /** Makes it. */
    T of(Keys keys) throws SSLException;
  }

  /** Makes it when it is first asked for, and again once the keys have changed. */
  public <T> Supplier<T> following(Making<T> making) {
    Map<Keys, T> made = new HashMap<>();
    return () -> {
      synchronized (made) {
        Keys now = keys();
        made.keySet().retainAll(Set.of(now));
        return made.computeIfAbsent(now, fresh -> make(making, fresh));
      }
    };
  }

  private static <T> T make(Making<T> making, Keys keys) {
    try {
      return making.of(keys);
    } catch (SSLException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Looks at the files no more. */
  @Override
  public void close() {
    closed.countDown();
  }
}
