package io.baton.coordinator.codec;

import io.baton.coordinator.state.model.Entity;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.stream.Stream;

/**
 * Computes the canonical hash of the state: SHA-256 over the entities in key order, with each key
 * and value prefixed by its length. Coordinators that have applied the log up to the same entry
 * have the same hash.
 */
public final class StateHash {
  private StateHash() {}

  /** Returns the hash in lowercase hexadecimal. The entities must be in key order. */
  public static String of(Stream<Entity> entities) {
    MessageDigest digest = sha256();
    entities.forEachOrdered(
        entity -> {
          update(digest, EntityCodec.encodeKey(entity.key()));
          update(digest, EntityCodec.encode(entity));
        });
    return HexFormat.of().formatHex(digest.digest());
  }

  private static void update(MessageDigest digest, byte[] bytes) {
    digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
    digest.update(bytes);
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }
}
