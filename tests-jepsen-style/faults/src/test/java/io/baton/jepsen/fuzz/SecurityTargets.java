package io.baton.jepsen.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.coordinator.backup.BackupFile;
import io.baton.disk.v1.ClusterImage;
import io.baton.disk.v1.EntityImage;
import io.baton.tls.Keys;
import io.baton.tls.Pem;
import io.baton.tls.Tokens;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Provides fuzz targets for the decoders of backups, certificates and keys. */
final class SecurityTargets {
  private SecurityTargets() {}

  static List<FuzzTarget> all() {
    X509Certificate known = jdkCaCertificate();
    String certificate = Pem.block("CERTIFICATE", encoded(known));
    byte[] pkcs1 =
        HexFormat.of().parseHex("305a020100" + "0240" + "17".repeat(64) + "020103".repeat(7));
    return List.of(
        FuzzTarget.ofBytes("BackupFile", SecurityTargets::backup, BackupFile::read)
            .rejectingWith(IOException.class)
            .withWeight(4),
        FuzzTarget.ofText("Pem", text -> Keys.name(Pem.certificates(text).get(0)), certificate)
            .rejectingWith(GeneralSecurityException.class)
            .withWeight(2),
        FuzzTarget.ofBytes(
                "Pem",
                m -> m.bytes(pkcs1),
                der -> Pem.key(Pem.block("RSA PRIVATE KEY", der), known))
            .rejectingWith(GeneralSecurityException.class)
            .withWeight(1));
  }

  /**
   * Returns a mutated backup file with a valid checksum. Without one, the decoder would never reach
   * the content.
   */
  private static byte[] backup(Mutator mutator) {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    file.writeBytes("baton backup 1\n".getBytes(UTF_8));
    byte[] cluster =
        EntityImage.newBuilder()
            .setCluster(ClusterImage.newBuilder().setId("c").setFeatureLevel(1))
            .build()
            .toByteArray();
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(new GZIPOutputStream(file)))) {
      out.writeUTF("prod");
      out.writeLong(1);
      for (byte[] entity : List.of(cluster, mutator.message(EntityImage.getDefaultInstance()))) {
        out.writeInt(entity.length);
        out.write(entity);
      }
      out.write(mutator.bytes(new byte[2 * Integer.BYTES]));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    file.writeBytes(Tokens.sha256().digest(file.toByteArray()));
    return file.toByteArray();
  }

  /** Returns the certificate of a public CA with an RSA key from the JDK's trust store. */
  private static X509Certificate jdkCaCertificate() {
    try {
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init((KeyStore) null);
      return Arrays.stream(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers())
          .filter(each -> each.getPublicKey().getAlgorithm().equals("RSA"))
          .min(Comparator.comparing(each -> each.getSubjectX500Principal().getName()))
          .orElseThrow();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static byte[] encoded(X509Certificate certificate) {
    try {
      return certificate.getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
