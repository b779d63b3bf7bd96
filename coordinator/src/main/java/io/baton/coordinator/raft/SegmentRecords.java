package io.baton.coordinator.raft;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Parses the records of a Ratis log segment. Each record consists of a varint length, a log entry of that length, and a CRC32C of both. Does no I/O.
 */
final class SegmentRecords {
  static final int CHECKSUM_BYTES = 4;

  /**
   * The first protobuf tag of a log entry. Fields 1 and 2 are the term and the index, both varints.
   */
  private static final byte TERM = 1 << 3;

  private static final byte INDEX = 2 << 3;
  private static final int LONGEST_LENGTH = 5;
  private static final int LONGEST_NUMBER = 10;

  private final byte[] bytes;

  /**
   * Wraps the contents of a segment file. The array must not be modified while this object is in use.
   */
  SegmentRecords(byte[] bytes) {
    this.bytes = bytes;
  }

  /**
   * Returns the end offset of the record at {@code start} according to its length field, which may point beyond the file. Returns {@link Long#MAX_VALUE} if the length is not a valid varint.
   */
  long end(int start) {
    int entry = afterNumber(start, LONGEST_LENGTH);
    if (entry < 0) {
      return Long.MAX_VALUE;
    }
    long length = 0;
    for (int i = entry - 1; i >= start; i--) {
      length = length << 7 | (bytes[i] & 0x7F);
    }
    return entry + length + CHECKSUM_BYTES;
  }

  /**
   * Returns whether the record at {@code start} fits in the file and has a valid checksum.
   */
  boolean isWhole(int start) {
    long end = end(start);
    return end <= bytes.length && checksumFits(start, (int) end);
  }

  /**
   * Returns whether flipping one bit of its length field would make the record valid.
   */
  boolean isWholeButForOneBitOfItsLength(int start) {
    byte[] copy = bytes.clone();
    SegmentRecords turned = new SegmentRecords(copy);
    int last = Math.min(start + LONGEST_LENGTH, copy.length);
    for (int i = start; i < last; i++) {
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        copy[i] ^= (byte) (1 << bit);
        if (turned.isWhole(start)) {
          return true;
        }
        copy[i] ^= (byte) (1 << bit);
      }
    }
    return false;
  }

  /**
   * Returns whether a valid record with a log entry begins anywhere after {@code start}.
   */
  boolean anyWholeAfter(int start) {
    return nextWhole(start) >= 0;
  }

  /**
   * Returns the offset of the first valid record after {@code start}, or -1 if there is none.
   */
  int nextWhole(int start) {
    for (int i = start + 1; i < bytes.length; i++) {
      if (holdsEntry(i) && isWhole(i)) {
        return i;
      }
    }
    return -1;
  }

  boolean zeros(int from, int to) {
    for (int i = from; i < to; i++) {
      if (bytes[i] != 0) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the record starts like a log entry. This cheap test avoids computing a large checksum at most offsets.
   */
  private boolean holdsEntry(int start) {
    int entry = afterNumber(start, LONGEST_LENGTH);
    if (entry < 0 || entry == bytes.length || bytes[entry] != TERM) {
      return false;
    }
    int index = afterNumber(entry + 1, LONGEST_NUMBER);
    return index > 0 && index < bytes.length && bytes[index] == INDEX;
  }

  /**
   * Returns the offset after the varint at {@code start}, or -1 if it does not end within the given number of bytes or within the file.
   */
  private int afterNumber(int start, int most) {
    for (int i = start; i < Math.min(start + most, bytes.length); i++) {
      if (bytes[i] >= 0) {
        return i + 1;
      }
    }
    return -1;
  }

  private boolean checksumFits(int start, int end) {
    CRC32C sum = new CRC32C();
    sum.update(bytes, start, end - CHECKSUM_BYTES - start);
    return ByteBuffer.wrap(bytes, end - CHECKSUM_BYTES, CHECKSUM_BYTES).getInt()
        == (int) sum.getValue();
  }
}
