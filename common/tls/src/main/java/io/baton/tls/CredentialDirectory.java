package io.baton.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The files in a directory of {@link Credentials}, and how to replace them while they are used. */
public final class CredentialDirectory {
  /** The trusted CAs. */
  public static final String CA = "ca.crt";

  /** The process's own certificate. */
  public static final String CERTIFICATE = "tls.crt";

  /** The key of the certificate. */
  public static final String KEY = "tls.key";

  /** The token. */
  public static final String TOKEN = "token";

  /** The coordinators' addresses, which the CLI uses if it is given none. */
  public static final String ENDPOINTS = "endpoints";

  private CredentialDirectory() {}

  /**
   * Writes the files, as {@link PrivateFile} does. The key matches a certificate at every moment,
   * so a process can start even if the machine fails in between. Files that already have the
   * content are left alone.
   *
   * @param files the content by file name; other names than the constants of this class are ignored
   * @return whether any file has changed
   */
  public static boolean write(Path directory, Map<String, String> files) throws IOException {
    boolean changed = false;
    String key = files.get(KEY);
    if (key != null && !hasContent(directory.resolve(KEY), key)) {
      // The first certificate for which there is a key applies.
      Path file = directory.resolve(CERTIFICATE);
      PrivateFile.write(
          file, Objects.requireNonNull(files.get(CERTIFICATE)) + certificatesIn(file));
    }
    // A directory with the file "insecure" switches to TLS when the CA appears.
    for (String name : List.of(KEY, CERTIFICATE, TOKEN, ENDPOINTS, CA)) {
      String content = files.get(name);
      if (content != null && !hasContent(directory.resolve(name), content)) {
        PrivateFile.write(directory.resolve(name), content);
        changed = true;
      }
    }
    return changed;
  }

  /** Returns the coordinators' addresses that the directory lists, if it lists any. */
  public static Optional<String> endpoints(Path directory) throws IOException {
    Path file = directory.resolve(ENDPOINTS);
    return Files.exists(file)
        ? Optional.of(CredentialFiles.readPem(file).strip()).filter(text -> !text.isEmpty())
        : Optional.empty();
  }

  private static boolean hasContent(Path file, String content) throws IOException {
    return Files.isRegularFile(file)
        && Files.size(file) == content.length()
        && Arrays.equals(Files.readAllBytes(file), content.getBytes(UTF_8));
  }

  /** Returns no certificate for a missing or damaged file, which no process could use either. */
  private static String certificatesIn(Path file) {
    StringBuilder blocks = new StringBuilder();
    try {
      if (Files.isRegularFile(file)) {
        for (X509Certificate each : Pem.certificates(CredentialFiles.readPem(file))) {
          blocks.append(Pem.block("CERTIFICATE", each.getEncoded()));
        }
      }
      return blocks.toString();
    } catch (IOException | GeneralSecurityException unusable) {
      return "";
    }
  }
}
