package io.baton.coordinator.storage;

import com.google.protobuf.ByteString;
import io.baton.jepsen.fuzz.FuzzTarget;
import io.baton.jepsen.fuzz.Mutator;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.function.Function;
import java.util.zip.CRC32C;

/** Provides fuzz targets for the decoder of RocksDB's MANIFEST file. */
public final class StorageTargets {
  private StorageTargets() {}

  public static List<FuzzTarget> all() {
    ByteString small = record(5).concat(record(0)).concat(record(20));
    ByteString block =
        record(ManifestRecords.BLOCK_BYTES - 10).concat(ByteString.copyFrom(new byte[3]));
    return List.of(
        manifest(m -> m.bytes(small.toByteArray())),
        manifest(m -> withMutatedTail(block.concat(small), m)).withWeight(3));
  }

  private static FuzzTarget manifest(Function<Mutator, byte[]> input) {
    return FuzzTarget.of(
        "ManifestRecords", input, bytes -> new ManifestRecords(bytes).findCorruption().isEmpty());
  }

  /** Mutates only the bytes from just before the end of the first block onwards. */
  private static byte[] withMutatedTail(ByteString file, Mutator mutator) {
    int kept = ManifestRecords.BLOCK_BYTES - 10;
    byte[] end = mutator.bytes(file.substring(kept).toByteArray());
    return file.substring(0, kept).concat(ByteString.copyFrom(end)).toByteArray();
  }

  private static ByteString record(int length) {
    byte[] typeAndData = new byte[1 + length];
    typeAndData[0] = 1;
    CRC32C sum = new CRC32C();
    sum.update(typeAndData);
    return ByteString.copyFrom(
        ByteBuffer.allocate(7 + length)
            .order(ByteOrder.LITTLE_ENDIAN)
            .putInt(Integer.rotateRight((int) sum.getValue(), 15) + 0xa282ead8)
            .putShort((short) length)
            .put(typeAndData)
            .array());
  }
}
