package io.baton.tls.authority;

import io.baton.tls.CertifiedKey;
import io.baton.tls.CredentialDirectory;
import io.baton.tls.CredentialFiles;
import io.baton.tls.Keys;
import io.baton.tls.Pem;
import io.baton.tls.PrivateFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * A certificate authority (CA) stored in a directory as {@code ca.crt} and {@code ca.key}.
 * Generated keys use the P-256 curve.
 */
public final class Authority {
  /**
   * How far certificates are backdated. Leases do not depend on the wall clock, so a machine's
   * clock can be days behind without being noticed.
   */
  private static final Duration BACKDATED = Duration.ofDays(7);

  private static final String NAME_PREFIX = "Baton authority ";
  private static final Pattern HOST = Pattern.compile("(\\*\\.)?[A-Za-z0-9][A-Za-z0-9.-]*");
  private static final SecureRandom RANDOM = new SecureRandom();

  private final Path directory;
  private final String trustedPem;
  private final X509Certificate certificate;
  private final PrivateKey key;

  private Authority(Path directory) throws IOException, GeneralSecurityException {
    this.directory = directory;
    List<X509Certificate> trusted =
        Pem.certificates(CredentialFiles.readPem(directory.resolve("ca.crt")));
    CertifiedKey own =
        CertifiedKey.of(CredentialFiles.readPem(directory.resolve("ca.key")), trusted);
    certificate = own.chain().get(0);
    key = own.key();
    // The file itself is not passed on, because it may also contain the CA's key.
    StringBuilder blocks = new StringBuilder();
    for (X509Certificate each : trusted) {
      blocks.append(Pem.block("CERTIFICATE", each.getEncoded()));
    }
    trustedPem = blocks.toString();
  }

  /**
   * Loads the CA from a directory. Any additional certificates in its {@code ca.crt} are passed on
   * as trusted with each issued certificate.
   */
  public static Authority in(Path directory) throws IOException, GeneralSecurityException {
    return new Authority(directory);
  }

  /**
   * Creates a new CA in a directory.
   *
   * @throws FileAlreadyExistsException if the directory already contains one
   */
  public static Authority create(Path directory, Instant until)
      throws IOException, GeneralSecurityException {
    if (Files.exists(directory.resolve("ca.key")) || Files.exists(directory.resolve("ca.crt"))) {
      throw new FileAlreadyExistsException(directory.toString());
    }
    KeyPair keyPair = keyPair();
    X500Name name = distinguishedName(NAME_PREFIX + HexFormat.of().toHexDigits(RANDOM.nextInt()));
    String own = selfSigned(name, keyPair, until);
    PrivateFile.write(
        directory.resolve("ca.key"), Pem.block("PRIVATE KEY", keyPair.getPrivate().getEncoded()));
    PrivateFile.write(directory.resolve("ca.crt"), own);
    return in(directory);
  }

  /** Returns the CA's own certificate. */
  public X509Certificate certificate() {
    return certificate;
  }

  /** Returns the certificates that are passed on as trusted, in PEM format. */
  public String trusted() {
    return trustedPem;
  }

  /** Returns whether {@link #create} has made this CA, so that {@link #extend} can renew it. */
  public boolean canBeExtended() {
    return certificate.getSubjectX500Principal().getName().startsWith("CN=" + NAME_PREFIX)
        && certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
  }

  /**
   * Replaces the CA's own certificate with one that has another expiry time, even if it has already
   * expired. The name and the key stay, so the old and the new certificate verify the same issued
   * certificates, and can be exchanged in any order of machines.
   *
   * @return the renewed CA
   * @throws IllegalStateException unless the CA {@linkplain #canBeExtended can be extended}
   */
  public Authority extend(Instant until) throws IOException, GeneralSecurityException {
    if (!canBeExtended()) {
      throw new IllegalStateException("the CA in " + directory + " was not created by Baton");
    }
    X500Name name = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    String renewed = selfSigned(name, new KeyPair(certificate.getPublicKey(), key), until);
    String others = trustedPem.replace(Pem.block("CERTIFICATE", certificate.getEncoded()), "");
    // The file may be a link to the one with the key.
    Path file = directory.resolve("ca.crt");
    String ownKey =
        Files.isSameFile(file, directory.resolve("ca.key"))
            ? Pem.block("PRIVATE KEY", key.getEncoded())
            : "";
    PrivateFile.write(file, renewed + others + ownKey);
    return in(directory);
  }

  private static String selfSigned(X500Name name, KeyPair keyPair, Instant until)
      throws IOException, GeneralSecurityException {
    return sign(
        certificateBuilder(name, name, keyPair, until)
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
            .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign)),
        keyPair.getPrivate());
  }

  /**
   * Issues a certificate and writes {@code tls.key}, {@code tls.crt} and {@code ca.crt}, replacing
   * existing files.
   *
   * @param hosts the host names and IP addresses that the certificate is valid for, or an empty
   *     list for a client-only certificate
   * @return the expiry time of the certificate, which is never later than that of the CA
   */
  public Instant issue(String name, List<String> hosts, Instant until, Path targetDirectory)
      throws IOException, GeneralSecurityException {
    var _ = CredentialDirectory.write(targetDirectory, issueFiles(name, hosts, until));
    return expiry(until);
  }

  /** Returns the expiry time of a certificate that is requested until then. */
  public Instant expiry(Instant until) {
    return Collections.min(List.of(until, certificate.getNotAfter().toInstant()));
  }

  /** Issues a certificate like {@link #issue}, and returns the three files' contents by name. */
  public Map<String, String> issueFiles(String name, List<String> hosts, Instant until)
      throws IOException, GeneralSecurityException {
    certificate.checkValidity();
    KeyPair keyPair = keyPair();
    KeyPurposeId[] purposes =
        hosts.isEmpty()
            ? new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth}
            : new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth, KeyPurposeId.id_kp_serverAuth};
    X509v3CertificateBuilder certificateBuilder =
        certificateBuilder(
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded()),
                distinguishedName(name),
                keyPair,
                expiry(until))
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
            .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
            .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
            .addExtension(
                Extension.authorityKeyIdentifier,
                false,
                new JcaX509ExtensionUtils()
                    .createAuthorityKeyIdentifier(certificate.getPublicKey()));
    if (!hosts.isEmpty()) {
      certificateBuilder.addExtension(
          Extension.subjectAlternativeName,
          false,
          new GeneralNames(hosts.stream().map(Authority::host).toArray(GeneralName[]::new)));
    }
    return Map.of(
        CredentialDirectory.KEY, Pem.block("PRIVATE KEY", keyPair.getPrivate().getEncoded()),
        CredentialDirectory.CERTIFICATE, sign(certificateBuilder, key),
        CredentialDirectory.CA, trustedPem);
  }

  /**
   * Returns the hosts of the existing certificate in a directory, or an empty list if there is no
   * certificate with the given name.
   */
  public static List<String> hostsIn(Path directory, String name)
      throws IOException, GeneralSecurityException {
    Path file = directory.resolve("tls.crt");
    if (!Files.exists(file)) {
      return List.of();
    }
    List<X509Certificate> all = Pem.certificates(CredentialFiles.readPem(file));
    X509Certificate old =
        all.stream().filter(each -> each.getBasicConstraints() < 0).findFirst().orElse(all.get(0));
    return Keys.name(old).equals(name)
        ? Stream.ofNullable(old.getSubjectAlternativeNames())
            .flatMap(Collection::stream)
            .map(host -> String.valueOf(host.get(1)))
            .toList()
        : List.of();
  }

  private static GeneralName host(String host) {
    if (IPAddress.isValid(host)) {
      return new GeneralName(GeneralName.iPAddress, host);
    }
    if (!HOST.matcher(host).matches()) {
      throw new IllegalArgumentException(
          "'" + host + "' is not a valid host name or IP address (do not include a port)");
    }
    return new GeneralName(GeneralName.dNSName, host);
  }

  private static X500Name distinguishedName(String name) {
    return new X500NameBuilder().addRDN(BCStyle.CN, name).build();
  }

  private static KeyPair keyPair() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  private static X509v3CertificateBuilder certificateBuilder(
      X500Name issuer, X500Name subject, KeyPair keyPair, Instant until)
      throws IOException, GeneralSecurityException {
    return new JcaX509v3CertificateBuilder(
            issuer,
            new BigInteger(127, RANDOM),
            Date.from(Instant.now().minus(BACKDATED)),
            Date.from(until),
            subject,
            keyPair.getPublic())
        .addExtension(
            Extension.subjectKeyIdentifier,
            false,
            new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keyPair.getPublic()));
  }

  private static String sign(X509v3CertificateBuilder certificateBuilder, PrivateKey signingKey)
      throws IOException, GeneralSecurityException {
    String algorithm =
        signingKey.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA";
    try {
      return Pem.block(
          "CERTIFICATE",
          certificateBuilder
              .build(new JcaContentSignerBuilder(algorithm).build(signingKey))
              .getEncoded());
    } catch (OperatorCreationException e) {
      throw new GeneralSecurityException(e);
    }
  }
}
