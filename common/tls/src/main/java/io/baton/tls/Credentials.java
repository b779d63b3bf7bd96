package io.baton.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The certificate, key, token and trusted CAs of a process, loaded from files. New connections use
 * the most recently loaded values. If a reload finds invalid files, the previous values stay in
 * effect. Thread-safe.
 */
public final class Credentials implements AutoCloseable {
  /** The environment variable that names a client's credentials directory. */
  public static final String VARIABLE = "BATON_CREDENTIALS";

  /**
   * The system property that names a client's credentials directory. It overrides {@link
   * #VARIABLE}.
   */
  public static final String PROPERTY = "baton.credentials";

  /** The credentials of a process that does not use TLS. */
  public static final Credentials NONE = new Credentials(() -> FileContents.NONE, any -> {});

  private static final long RELOAD_INTERVAL_SECONDS = 1;

  private final Source source;
  private final Demand requirement;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final OpenStreams openStreams = new OpenStreams();
  private volatile FileContents contents = FileContents.NONE;
  private volatile @Nullable Keys keys;
  private volatile Runnable changeListener = () -> {};
  private volatile String filesProblem = "";
  private volatile boolean warnsOfExpiry;

  private interface Source {
    FileContents read() throws IOException;
  }

  private interface Parser<T> {
    T parse(String text) throws GeneralSecurityException;
  }

  /** A file and its content, which is empty if the file does not exist. */
  private record FileContent(Path file, String content) {
    static final FileContent NONE = new FileContent(Path.of(""), "");

    static FileContent of(Path file) throws IOException {
      return of(file, CredentialFiles.MAX_PEM_KIB);
    }

    static FileContent of(Path file, int limitKib) throws IOException {
      try {
        return new FileContent(file, CredentialFiles.read(file, limitKib).strip());
      } catch (NoSuchFileException e) {
        return new FileContent(file, "");
      }
    }

    boolean isPresent() {
      return !content.isEmpty();
    }

    FileContent required() throws IOException {
      if (!isPresent()) {
        throw new IOException(file + " is missing or empty");
      }
      return this;
    }

    <T> T parseWith(Parser<T> parser) throws IOException {
      try {
        return parser.parse(required().content);
      } catch (GeneralSecurityException e) {
        throw new IOException(file + ": " + e.getMessage(), e);
      }
    }
  }

  private record FileContents(
      FileContent ca, FileContent certificate, FileContent key, FileContent token) {
    static final FileContents NONE =
        new FileContents(FileContent.NONE, FileContent.NONE, FileContent.NONE, FileContent.NONE);
  }

  /** A requirement that the keys must meet, checked at startup and on every reload. */
  public interface Demand {
    /** Throws an exception if the keys do not meet the requirement. */
    void check(Keys keys) throws CertificateException;
  }

  private Credentials(Source source, Demand requirement) {
    this.requirement = requirement;
    this.source = source;
  }

  /**
   * Loads a coordinator's credentials.
   *
   * @throws IOException if a file is missing or invalid; the message names the file
   */
  public static Credentials of(Path ca, Path certificate, Path key, Demand requirement)
      throws IOException {
    return read(
        () ->
            new FileContents(
                FileContent.of(ca),
                FileContent.of(certificate).required(),
                FileContent.of(key),
                FileContent.NONE),
        requirement);
  }

  /**
   * Loads a client's credentials from a directory: {@code ca.crt}, and either {@code tls.crt} with
   * {@code tls.key}, or {@code token}. If a file named {@code insecure} exists, the client uses
   * plaintext until {@code ca.crt} appears. It never falls back to plaintext afterwards.
   *
   * @throws IllegalArgumentException if a file is missing or invalid; the message names the file
   */
  public static Credentials in(Path directory) {
    try {
      return read(() -> contentsIn(directory), any -> {});
    } catch (IOException e) {
      throw new IllegalArgumentException("credentials: " + e.getMessage(), e);
    }
  }

  /**
   * Loads the credentials {@linkplain #in from the directory} that {@link #PROPERTY} or {@link
   * #VARIABLE} names. Returns {@link #NONE} if neither is set.
   */
  public static Credentials ofThisProcess() {
    return named(System.getProperty(PROPERTY, System.getenv(VARIABLE)));
  }

  /**
   * Loads the credentials {@linkplain #in from the given directory}. Returns {@link #NONE} if the
   * name is null or empty.
   */
  public static Credentials named(@Nullable String directory) {
    return directory == null || directory.isEmpty() ? NONE : in(Path.of(directory));
  }

  /**
   * Loads credentials like {@link #named}, for a command that connects immediately. That connection
   * tests the certificate, so a common key type gets no {@link TrialHandshake}, which would delay
   * every command. Reloads are always tested.
   */
  public static Credentials forCommand(@Nullable String directory) {
    if (directory == null || directory.isEmpty()) {
      return NONE;
    }
    Credentials credentials = new Credentials(() -> contentsIn(Path.of(directory)), any -> {});
    try {
      credentials.load(/* testCommonKeys= */ false);
    } catch (IOException e) {
      throw new IllegalArgumentException("credentials: " + e.getMessage(), e);
    }
    return credentials;
  }

  private static FileContents contentsIn(Path directory) throws IOException {
    FileContent ca = FileContent.of(directory.resolve("ca.crt"));
    return !ca.isPresent() && Files.exists(directory.resolve("insecure"))
        ? FileContents.NONE
        : new FileContents(
            ca,
            FileContent.of(directory.resolve("tls.crt")),
            FileContent.of(directory.resolve("tls.key")),
            FileContent.of(directory.resolve("token"), CredentialFiles.MAX_TOKEN_KIB));
  }

  private static Credentials read(Source source, Demand requirement) throws IOException {
    Credentials credentials = new Credentials(source, requirement);
    credentials.reload();
    return credentials;
  }

  /** Reloads the files and returns whether they have changed. Blocks on disk I/O. */
  public synchronized boolean reload() throws IOException {
    return load(/* testCommonKeys= */ true);
  }

  private boolean load(boolean testCommonKeys) throws IOException {
    FileContents next = source.read();
    if (next.equals(contents) || next.equals(FileContents.NONE)) {
      return false;
    }
    if (!next.token().content().matches("[!-~]*")) {
      throw new IOException(next.token().file() + ": must contain a single token and nothing else");
    }
    List<X509Certificate> authorities = next.ca().parseWith(Pem::certificates);
    boolean hasOwnCertificate =
        next.certificate().isPresent() || next.key().isPresent() || canServe();
    List<X509Certificate> certificates =
        hasOwnCertificate ? next.certificate().parseWith(Pem::certificates) : List.of();
    CertifiedKey own =
        hasOwnCertificate
            ? next.key().parseWith(text -> CertifiedKey.of(text, certificates))
            : null;
    List<X509Certificate> chain = own == null ? List.of() : own.chain();
    try {
      Keys fresh = new Keys(authorities, chain, own == null ? null : own.key());
      if (hasOwnCertificate
          && (testCommonKeys || !TrialHandshake.isCommon(chain.get(0).getPublicKey()))) {
        TrialHandshake.check(fresh);
      }
      requirement.check(fresh);
      keys = fresh;
    } catch (GeneralSecurityException e) {
      throw new IOException(next.certificate().file() + ": " + e.getMessage(), e);
    }
    contents = next;
    return true;
  }

  /**
   * Starts a background thread that reloads the files every second until {@link #close} is called.
   *
   * @param info receives a message after each renewal
   * @param warning receives a message when a reload fails, once per distinct error
   * @return this object
   */
  public Credentials startReloading(Consumer<String> info, Consumer<String> warning) {
    if (!equals(NONE)) {
      Thread thread = new Thread(() -> keepReloading(info, warning), "baton-credentials");
      thread.setDaemon(true);
      thread.start();
    }
    return this;
  }

  /** Makes the thread of {@link #startReloading} also warn before the own certificate expires. */
  public Credentials warningOfExpiry() {
    warnsOfExpiry = !equals(NONE);
    return this;
  }

  /**
   * Returns why the files could not be reloaded twice in a row, or an empty string. The process
   * could then not start with them either.
   */
  public String filesProblem() {
    return filesProblem;
  }

  /**
   * Sets what the thread of {@link #startReloading} runs if the coordinators should take another
   * look: after it has loaded another own certificate, after a new token was rejected, and when
   * {@link #filesProblem} begins or ends.
   */
  public void onChange(Runnable listener) {
    if (!equals(NONE)) {
      changeListener = listener;
    }
  }

  private void keepReloading(Consumer<String> info, Consumer<String> warning) {
    LockSupport.parkNanos(0); // links the class while there is memory
    while (true) {
      try {
        reloadLoop(info, warning);
        return;
      } catch (OutOfMemoryError e) {
        LockSupport.parkNanos(1_000_000_000);
      }
    }
  }

  private void reloadLoop(Consumer<String> info, Consumer<String> warning) {
    ExpiryReminder reminder = new ExpiryReminder();
    String lastWarning = "";
    while (!awaitClose()) {
      try {
        List<X509Certificate> previous = ownChain();
        if (reload()) {
          info.accept("credentials were renewed" + validity());
        }
        if (!ownChain().equals(previous)) {
          changeListener.run();
        }
        openStreams.moveTo(
            token(),
            rejection -> {
              warning.accept(rejection);
              changeListener.run();
            });
        lastWarning = "";
        setFilesProblem("");
      } catch (IOException | RuntimeException e) {
        String problem =
            "cannot reload the credentials, keeping the current ones: " + e.getMessage();
        if (!problem.equals(lastWarning)) {
          warning.accept(problem);
        }
        // The first failure may have caught the files in the middle of a renewal.
        setFilesProblem(lastWarning.isEmpty() ? "" : String.valueOf(e.getMessage()));
        lastWarning = problem;
      }
      if (warnsOfExpiry && canServe()) {
        reminder
            .check(ValidityPeriod.firstToExpire(keys().chain()), Instant.now())
            .ifPresent(warning);
      }
    }
  }

  private void setFilesProblem(String problem) {
    boolean changed = problem.isEmpty() != filesProblem.isEmpty();
    filesProblem = problem;
    if (changed) {
      changeListener.run();
    }
  }

  private List<X509Certificate> ownChain() {
    return isSecure() ? keys().chain() : List.of();
  }

  private boolean awaitClose() {
    try {
      return closed.await(RELOAD_INTERVAL_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  private String validity() {
    return canServe() ? ", valid until " + keys().chain().get(0).getNotAfter().toInstant() : "";
  }

  /** Returns whether TLS is enabled. Once true, it stays true. */
  public boolean isSecure() {
    return keys != null;
  }

  /** Returns whether the process has its own certificate. Once true, it stays true. */
  public boolean canServe() {
    return isSecure() && !keys().chain().isEmpty();
  }

  /** Returns the current keys. May be called only if {@link #isSecure} is true. */
  public Keys keys() {
    return Objects.requireNonNull(keys, "TLS is not enabled");
  }

  /** Returns the token, or an empty string if there is none. */
  String token() {
    return contents.token().content();
  }

  OpenStreams openStreams() {
    return openStreams;
  }

  /** Builds an object that is expensive to create from keys, such as an SSL context. */
  public interface Factory<T> {
    /** Builds the object for the given keys. */
    T create(Keys keys) throws SSLException;
  }

  /**
   * Returns a supplier that builds the object on first use, caches it, and rebuilds it after the
   * keys change.
   */
  public <T> Supplier<T> cachePerKeys(Factory<T> factory) {
    Map<Keys, T> cache = new HashMap<>();
    return () -> {
      synchronized (cache) {
        Keys now = keys();
        cache.keySet().retainAll(Set.of(now));
        return cache.computeIfAbsent(now, fresh -> build(factory, fresh));
      }
    };
  }

  private static <T> T build(Factory<T> factory, Keys keys) {
    try {
      return factory.create(keys);
    } catch (SSLException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Stops reloading the files. */
  @Override
  public void close() {
    closed.countDown();
  }
}
