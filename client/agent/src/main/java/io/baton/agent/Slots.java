package io.baton.agent;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * Maps keys to the slots of a sharded group. The mapping is the same for clients in every language.
 */
public final class Slots {
  private Slots() {}

  /**
   * Returns the slot of a key: the CRC-32C (Castagnoli) of the key's UTF-8 bytes, modulo the number
   * of slots. A group's number of slots never changes, so a key's slot never changes either.
   *
   * @param key the key to map
   * @param slots the group's number of slots
   * @return the slot, from 0 to {@code slots - 1}
   * @throws IllegalArgumentException if {@code slots} is less than 1
   */
  public static int of(String key, int slots) {
    if (slots < 1) {
      throw new IllegalArgumentException("slots: must be at least 1, but is " + slots);
    }
    CRC32C sum = new CRC32C();
    sum.update(key.getBytes(StandardCharsets.UTF_8));
    return (int) (sum.getValue() % slots);
  }
}
