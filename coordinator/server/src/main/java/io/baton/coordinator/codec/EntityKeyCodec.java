package io.baton.coordinator.codec;

import io.baton.coordinator.state.model.Entity;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Encodes an entity key so that unsigned byte order matches key order. The encoding is the kind,
 * the two strings, and the number with its sign bit flipped. Each string is terminated by the bytes
 * 0, 1, and a 0 byte within a string is followed by 0xFF.
 */
final class EntityKeyCodec {
  private EntityKeyCodec() {}

  static byte[] encode(Entity.Key key) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(64);
    out.write(kindNumber(key.kind()));
    writeText(out, key.name());
    writeText(out, key.part());
    out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(key.number() ^ Long.MIN_VALUE).array());
    return out.toByteArray();
  }

  private static void writeText(ByteArrayOutputStream out, String text) {
    for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
      out.write(b);
      if (b == 0) {
        out.write(0xFF);
      }
    }
    out.write(0);
    out.write(1);
  }

  /** Returns the kind's number. These numbers are stored on disk and must never change. */
  private static int kindNumber(Entity.Kind kind) {
    return switch (kind) {
      case CLUSTER -> 1;
      case COORDINATOR -> 2;
      case GROUP -> 3;
      case SLOT -> 4;
      case MEMBER -> 5;
      case SESSION -> 6;
      case ANSWER -> 7;
      case WAIT -> 8;
      case HOST_DRAIN -> 9;
      case AGREEMENT -> 10;
      case CHRONICLE -> 11;
      case ACCESS -> 12;
      case CLAIM -> 13;
      case LOCK_EPOCH -> 14;
      case JOB -> 15;
      case REPLICATION -> 16;
      case ZONE_DRAIN -> 17;
      case CLOCK -> 18;
      case ABSENCE -> 19;
      case RETIRED_JOB -> 20;
      case INCIDENT -> 21;
      case AVAILABILITY -> 22;
    };
  }
}
