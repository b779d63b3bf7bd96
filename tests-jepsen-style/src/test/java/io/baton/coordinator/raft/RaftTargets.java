package io.baton.coordinator.raft;

import io.baton.jepsen.fuzz.Target;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/** The decoder of the log's segments, for fuzzing. */
public final class RaftTargets {
  private RaftTargets() {}

  public static List<Target> all() {
    ByteBuffer segment = ByteBuffer.allocate(40);
    for (byte index = 1; index <= 3; index++) {
      byte[] lengthAndEntry = {4, 1 << 3, 1, 2 << 3, index};
      CRC32C sum = new CRC32C();
      sum.update(lengthAndEntry);
      segment.put(lengthAndEntry).putInt((int) sum.getValue());
    }
    return List.of(
        Target.of("SegmentRecords", m -> m.bytes(segment.array()), RaftTargets::isCleanOrTorn));
  }

  /** Asks what {@link SegmentCheck} asks, without a file. */
  private static boolean isCleanOrTorn(byte[] bytes) {
    SegmentRecords records = new SegmentRecords(bytes);
    int at = 0;
    while (at < bytes.length && records.isWhole(at)) {
      at = (int) records.end(at);
    }
    return records.zeros(at, bytes.length)
        || !(records.isWholeButForOneBitOfItsLength(at) || records.anyWholeAfter(at));
  }
}
