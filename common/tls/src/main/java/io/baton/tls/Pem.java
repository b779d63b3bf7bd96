package io.baton.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.ProviderException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Set;

/** Parses and formats certificates and keys in PEM format. Performs no I/O. */
public final class Pem {
  private static final String TRUSTED = "TRUSTED CERTIFICATE";
  private static final Set<String> CERTIFICATES =
      Set.of("CERTIFICATE", "X509 CERTIFICATE", TRUSTED);
  private static final String PKCS8 = "PRIVATE KEY";
  private static final Set<String> KEYS = Set.of(PKCS8, "RSA PRIVATE KEY", "EC PRIVATE KEY");
  private static final int SEQUENCE = 0x30;
  private static final int OCTETS = 0x04;
  private static final byte[] VERSION = {0x02, 0x01, 0x00};

  private Pem() {}

  /**
   * Returns all certificates in the text, in order. Other blocks and the text around blocks are
   * ignored.
   *
   * @throws GeneralSecurityException if there is no certificate or one is invalid
   */
  public static List<X509Certificate> certificates(String text) throws GeneralSecurityException {
    List<X509Certificate> all = new ArrayList<>();
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    for (PemBlock block : PemBlock.parse(text)) {
      if (!CERTIFICATES.contains(block.label())) {
        continue;
      }
      try {
        ByteArrayInputStream der = new ByteArrayInputStream(block.der());
        X509Certificate certificate = (X509Certificate) factory.generateCertificate(der);
        // OpenSSL appends trust settings, which may forbid the very use that Baton would make.
        if (der.available() == 0 || !block.label().equals(TRUSTED)) {
          all.add(certificate);
        }
      } catch (CertificateException | IllegalArgumentException e) {
        throw new CertificateException(
            "the certificate at line " + block.line() + " is invalid or incomplete", e);
      }
    }
    if (all.isEmpty()) {
      throw new CertificateException("contains no certificate in PEM format");
    }
    return List.copyOf(all);
  }

  /**
   * Returns the private key in the text that matches the certificate. It can be in PKCS #8, PKCS #1
   * or SEC 1 format.
   */
  public static PrivateKey key(String text, X509Certificate certificate)
      throws GeneralSecurityException {
    GeneralSecurityException failure = new KeyException("contains no private key in PEM format");
    for (PemBlock block : PemBlock.parse(text)) {
      if (block.isEncrypted()) {
        failure = new KeyException("is encrypted: remove its password (openssl pkey)");
      } else if (KEYS.contains(block.label())) {
        try {
          return key(block, certificate.getPublicKey());
        } catch (GeneralSecurityException e) {
          failure = e;
        }
      }
    }
    throw failure;
  }

  private static PrivateKey key(PemBlock block, PublicKey publicKey)
      throws GeneralSecurityException {
    try {
      byte[] der = block.der();
      byte[] pkcs8 =
          block.label().equals(PKCS8)
              ? der
              : derElement(
                  SEQUENCE, VERSION, algorithmIdentifier(publicKey), derElement(OCTETS, der));
      PrivateKey key =
          KeyFactory.getInstance(publicKey.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      requirePair(key, publicKey);
      return key;
    } catch (IllegalArgumentException | ArithmeticException | ProviderException e) {
      throw new KeyException("contains a corrupt key", e);
    }
  }

  /** Formats DER bytes as one PEM block. */
  public static String block(String label, byte[] der) {
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
    return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
  }

  /**
   * Verifies that the key matches the certificate. The two files cannot be replaced atomically, so
   * during a rotation one may be newer than the other.
   */
  private static void requirePair(PrivateKey key, PublicKey publicKey)
      throws GeneralSecurityException {
    Signature signature =
        Signature.getInstance(
            switch (publicKey.getAlgorithm()) {
              case "EC" -> "SHA256withECDSA";
              case "RSA" -> "SHA256withRSA";
              default ->
                  throw new KeyException(
                      "has the unsupported key type "
                          + publicKey.getAlgorithm()
                          + "; use EC or RSA");
            });
    signature.initSign(key);
    byte[] signed = signature.sign();
    signature.initVerify(publicKey);
    if (!signature.verify(signed)) {
      throw new KeyException("does not match the certificate");
    }
  }

  /**
   * Returns the algorithm identifier at the start of the encoded public key. PKCS #8 requires it,
   * but the older private key formats omit it.
   */
  private static byte[] algorithmIdentifier(PublicKey key) {
    byte[] der = key.getEncoded();
    int start = 2 + (der[1] < 0 ? der[1] & 0x7f : 0);
    return Arrays.copyOfRange(der, start, start + 2 + der[start + 1]);
  }

  private static byte[] derElement(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (length > 0xff) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length > 0x7f) {
      out.write(0x81);
    }
    out.write(length);
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }
}
