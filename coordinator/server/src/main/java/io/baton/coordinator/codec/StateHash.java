package io.baton.coordinator.codec;

import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.StoredResponse;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.stream.Stream;

/**
 * Computes the canonical hash of the state: SHA-256 over the entities in key order, with each key
 * and value prefixed by its length. Coordinators that have applied the log up to the same entry
 * have the same hash.
 */
public final class StateHash {
  /**
   * The version of {@link #digest}. Only digests of the same version are compared. Raise it
   * whenever a state that a released version can hold gets another digest.
   */
  public static final int DIGEST_VERSION = 1;

  private StateHash() {}

  /**
   * Returns the hash that coordinators compare with each other. The entities may be in any order.
   *
   * <p>Responses that were cached at feature level 1 are left out. At that level, a restart changes
   * the order in which responses of the same revision are evicted, so healthy coordinators can keep
   * different ones, even after the level has been raised.
   */
  public static String digest(Stream<Entity> entities) {
    return of(
        entities
            .filter(entity -> !isFirstLevelResponse(entity))
            .sorted(Comparator.comparing(Entity::key)));
  }

  private static boolean isFirstLevelResponse(Entity entity) {
    return entity instanceof StoredResponse response && response.atMillis() == 0;
  }

  /** Returns the hash in lowercase hexadecimal. The entities must be in key order. */
  public static String of(Stream<Entity> entities) {
    MessageDigest digest = sha256();
    entities.forEachOrdered(entity -> {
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
