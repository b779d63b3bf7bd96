package io.baton.cli.bundle;

import static io.baton.tls.CredentialDirectory.CA;
import static io.baton.tls.CredentialDirectory.ENDPOINTS;
import static io.baton.tls.CredentialDirectory.TOKEN;

import io.baton.tls.CredentialDirectory;
import io.baton.tls.CredentialFiles;
import io.baton.tls.PrivateFile;
import io.baton.tls.Tokens;
import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A CA's directory. Besides the CA, it holds the cluster's {@link CurrentLayout}, and a file in
 * {@code issued} for each {@link Issuance}. Bundles are written beside the directory.
 */
public final class CaDirectory {
  private static final String RECORDS = "issued";
  private static final String SHARED_NAMES = "shared-names";

  private final Path directory;
  private Authority authority;

  /** Loads the CA. */
  public CaDirectory(Path directory) throws IOException, GeneralSecurityException {
    this.authority = Authority.in(directory);
    this.directory = directory.toAbsolutePath().normalize();
  }

  Path path() {
    return directory;
  }

  public Authority authority() {
    return authority;
  }

  /** Renews the CA's own certificate. */
  void extend(Instant until) throws IOException, GeneralSecurityException {
    authority = authority.extend(until);
  }

  /** Returns the directory that contains the CA directory. */
  Path parent() {
    return Objects.requireNonNullElse(directory.getParent(), directory);
  }

  /** Returns where the credentials are written. */
  public Path output(Issuance issuance) {
    return parent().resolve(issuance.output()).normalize();
  }

  /** Returns the record of a certificate that is written to the directory. */
  public Issuance inDirectory(String name, List<String> hosts, Path target) {
    Path absolute = target.toAbsolutePath().normalize();
    Path output = absolute.startsWith(parent()) ? parent().relativize(absolute) : absolute;
    return Issuance.ofDirectory(name, hosts, output.toString());
  }

  /** Sets the endpoints that all later credentials list. */
  public void setEndpoints(String endpoints) throws IOException {
    PrivateFile.write(directory.resolve(ENDPOINTS), endpoints + "\n");
  }

  /**
   * Sets the hosts, such as a balancer's, that all later certificates of coordinators also name.
   *
   * @throws IllegalArgumentException if a certificate cannot name one of them
   */
  public void setSharedNames(List<String> names) throws IOException, GeneralSecurityException {
    List<String> hosts = names.stream().filter(name -> !name.isEmpty()).toList();
    var _ = authority.issueFiles("validation", hosts, Instant.now());
    PrivateFile.write(directory.resolve(SHARED_NAMES), String.join("\n", hosts) + "\n");
  }

  /** Issues a certificate with a new key, and writes its directory or its bundle. */
  public void issue(Issuance issuance, Instant until) throws IOException, GeneralSecurityException {
    if (issuance.form() == Issuance.Form.DIRECTORY) {
      var _ = CredentialDirectory.write(output(issuance), issueFiles(issuance, until));
    } else {
      PrivateFile.write(output(issuance), withCertificate(issuance, until).toJson());
    }
  }

  /** Returns a bundle with a new certificate. */
  public Bundle withCertificate(Issuance issuance, Instant until)
      throws IOException, GeneralSecurityException {
    return issuance.bundle(issueFiles(issuance, until));
  }

  private Map<String, String> issueFiles(Issuance issuance, Instant until)
      throws IOException, GeneralSecurityException {
    return complete(issuance, authority.issueFiles(issuance.name(), hosts(issuance), until));
  }

  private List<String> hosts(Issuance issuance) throws IOException {
    Path file = directory.resolve(SHARED_NAMES);
    if (!issuance.name().startsWith(Bundle.COORDINATOR_PREFIX)
        || issuance.hosts().isEmpty()
        || !Files.exists(file)) {
      return issuance.hosts();
    }
    Stream<String> shared =
        CredentialFiles.readPem(file).lines().map(String::strip).filter(line -> !line.isEmpty());
    return Stream.concat(issuance.hosts().stream(), shared).distinct().toList();
  }

  /** Returns the bundle of a service that authenticates with the token. */
  public Bundle withToken(Issuance issuance, String token) throws IOException {
    return issuance.bundle(complete(issuance, Map.of(CA, authority.trusted(), TOKEN, token)));
  }

  private Map<String, String> complete(Issuance issuance, Map<String, String> credentials)
      throws IOException {
    Map<String, String> files = new HashMap<>(credentials);
    if (issuance.form() == Issuance.Form.COORDINATOR) {
      files.put(Bundle.CONFIGURATION, issuance.configuration());
    } else {
      CredentialDirectory.endpoints(directory).ifPresent(list -> files.put(ENDPOINTS, list + "\n"));
    }
    return files;
  }

  /** Records an issuance, in place of an earlier one with the same name and output. */
  public void record(Issuance issuance) throws IOException {
    PrivateFile.write(recordFile(issuance), issuance.toJson());
  }

  /** Deletes the records of a name, so that it is no longer renewed. */
  public void forget(String name) throws IOException {
    for (Issuance each : records()) {
      if (each.name().equals(name)) {
        forget(each);
      }
    }
  }

  void forget(Issuance issuance) throws IOException {
    Files.deleteIfExists(recordFile(issuance));
  }

  /** Returns all records, ordered by name. */
  public List<Issuance> records() throws IOException {
    List<Issuance> records = new ArrayList<>();
    for (Path file : entries(directory.resolve(RECORDS))) {
      try {
        if (file.toString().endsWith(".json")) {
          records.add(Issuance.parse(CredentialFiles.readPem(file)));
        }
      } catch (IllegalArgumentException e) {
        throw new IOException(file + " is damaged: " + e.getMessage(), e);
      }
    }
    return records;
  }

  /** One name can have certificates in several directories. */
  Path recordFile(Issuance issuance) {
    String suffix = Tokens.hash(issuance.output()).substring(0, 8);
    return directory.resolve(RECORDS).resolve(issuance.name() + "." + suffix + ".json");
  }

  /** Returns the sorted entries of a directory, which need not exist. */
  static List<Path> entries(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    }
  }
}
