package io.baton.cli.bundle;

import static io.baton.tls.CredentialDirectory.CA;
import static io.baton.tls.CredentialDirectory.CERTIFICATE;
import static io.baton.tls.CredentialDirectory.ENDPOINTS;
import static io.baton.tls.CredentialDirectory.KEY;
import static io.baton.tls.CredentialDirectory.TOKEN;

import com.google.gson.JsonObject;
import io.baton.files.InputLimit;
import io.baton.files.InvalidSettingsException;
import io.baton.files.YamlText;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Everything that one machine needs to run a coordinator or a member, as one JSON document. It
 * names no path or mode of its files, so its content cannot direct an installation anywhere else.
 *
 * @param name the coordinator's id, or the service's group
 * @param host the host at which a coordinator is reached, or empty for a service
 * @param files the text of each file, by one of the names that the kind allows
 * @param surviveOutages whether the service gets a peer port and a state directory
 * @param serviceFile the text of the file that says what the service runs, or an empty string
 * @param bootstrapUntil until when a coordinator's first installation orders the bootstrap of a new
 *     cluster. The order expires, because the bundle may be installed again on a lost machine.
 */
public record Bundle(
    Kind kind,
    String cluster,
    String name,
    String host,
    Map<String, String> files,
    boolean surviveOutages,
    String serviceFile,
    Instant bootstrapUntil) {
  /** The name of a coordinator's configuration among the files. */
  public static final String CONFIGURATION = "baton.yaml";

  /** The start of the name in a coordinator's certificate. */
  public static final String COORDINATOR_PREFIX = "coordinator-";

  private static final String FORMAT_KEY = "baton-bundle";
  private static final String FORMAT = "1";

  /** Earlier releases must refuse such a bundle, because they would install it without the port. */
  private static final String FORMAT_WITH_PEERS = "1.1";

  /**
   * Earlier releases must refuse such a bundle, because they would install only its credentials.
   */
  private static final String FORMAT_WITH_SERVICE_FILE = "1.2";

  private static final String SERVICE_FILE = "service-file";

  static final String SURVIVE_OUTAGES = "survive-outages";
  private static final String BOOTSTRAP_UNTIL = "bootstrap-until";

  /** What a bundle installs. */
  public enum Kind {
    COORDINATOR,
    SERVICE
  }

  /** Throws an {@link IllegalArgumentException} if a name or the set of files is invalid. */
  public Bundle {
    files = Map.copyOf(files);
    requireName("cluster name", cluster);
    requireName("name", name);
    Set<String> expected =
        kind == Kind.COORDINATOR
            ? Set.of(CA, CERTIFICATE, KEY, CONFIGURATION)
            : files.containsKey(TOKEN)
                ? Set.of(CA, TOKEN, ENDPOINTS)
                : Set.of(CA, CERTIFICATE, KEY, ENDPOINTS);
    if (!files.keySet().equals(expected) || files.values().stream().anyMatch(String::isBlank)) {
      throw new IllegalArgumentException(
          "it must contain exactly the files " + String.join(", ", new TreeSet<>(expected)));
    }
  }

  /** Creates a bundle that sets up no peer port, and orders no bootstrap. */
  public Bundle(Kind kind, String cluster, String name, String host, Map<String, String> files) {
    this(kind, cluster, name, host, files, false, "", Instant.EPOCH);
  }

  /** Returns a copy whose first installation orders the bootstrap, if that is before the time. */
  public Bundle bootstrappingUntil(Instant until) {
    return new Bundle(kind, cluster, name, host, files, surviveOutages, serviceFile, until);
  }

  /** Throws an {@link IllegalArgumentException} unless the text can name a group or coordinator. */
  public static void requireName(String subject, String text) {
    if (!text.matches("[a-z0-9][a-z0-9._-]{0,62}")) {
      throw new IllegalArgumentException(
          "'%s' is not a valid %s: use 1 to 63 characters from a-z, 0-9, '.', '_' and '-', starting with a letter or digit"
              .formatted(text, subject));
    }
  }

  /**
   * Reads a bundle of at most 1 MB.
   *
   * @throws IllegalArgumentException if the input is incomplete, or is not a bundle
   */
  public static Bundle read(InputStream in) throws IOException {
    JsonFields json;
    try {
      json = JsonFields.parse(YamlText.decode("bundle", InputLimit.SMALL_FILE.read(in)));
    } catch (InvalidSettingsException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    if (!Set.of(FORMAT, FORMAT_WITH_PEERS, FORMAT_WITH_SERVICE_FILE)
        .contains(json.text(FORMAT_KEY))) {
      throw new IllegalArgumentException("it was written by a newer version of Baton");
    }
    return new Bundle(
        json.constant("kind", Kind.class),
        json.text("cluster"),
        json.text("name"),
        json.text("host"),
        json.texts("files"),
        json.flag(SURVIVE_OUTAGES),
        json.text(FORMAT_KEY).equals(FORMAT_WITH_SERVICE_FILE) ? json.text(SERVICE_FILE) : "",
        json.instant(BOOTSTRAP_UNTIL));
  }

  /** Returns the text of the bundle's file. */
  public String toJson() {
    JsonObject contents = new JsonObject();
    new TreeMap<>(files).forEach(contents::addProperty);
    JsonObject json = new JsonObject();
    String withoutFile = surviveOutages ? FORMAT_WITH_PEERS : FORMAT;
    json.addProperty(FORMAT_KEY, serviceFile.isEmpty() ? withoutFile : FORMAT_WITH_SERVICE_FILE);
    json.addProperty("kind", kind.name().toLowerCase(Locale.ROOT));
    json.addProperty("cluster", cluster);
    json.addProperty("name", name);
    json.addProperty("host", host);
    if (surviveOutages) {
      json.addProperty(SURVIVE_OUTAGES, true);
    }
    if (bootstrapUntil.isAfter(Instant.EPOCH)) {
      json.addProperty(BOOTSTRAP_UNTIL, bootstrapUntil.toString());
    }
    if (!serviceFile.isEmpty()) {
      json.addProperty(SERVICE_FILE, serviceFile);
    }
    json.add("files", contents);
    return JsonFields.format(json);
  }

  /** Returns the name that the bundle's credentials authenticate. */
  public String account() {
    return kind == Kind.COORDINATOR ? COORDINATOR_PREFIX + name : name;
  }

  /** Returns the text of a file, or an empty string if the bundle has no such file. */
  public String file(String fileName) {
    return files.getOrDefault(fileName, "");
  }

  /** Describes the bundle without its secrets. */
  @Override
  public String toString() {
    return "%s %s of cluster %s".formatted(kind.name().toLowerCase(Locale.ROOT), name, cluster);
  }
}
