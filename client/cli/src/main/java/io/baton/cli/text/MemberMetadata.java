package io.baton.cli.text;

import io.baton.proto.v1.Member;
import java.lang.reflect.Field;

/**
 * Reads a member's metadata. Every generated accessor of a map builds the descriptors of the whole
 * API, even if the map is empty, which takes a tenth of the CPU time of {@code baton status}. This
 * class therefore first checks whether the parser has created the map at all.
 */
final class MemberMetadata {
  private MemberMetadata() {}

  /** Returns the key's value, or an empty string if there is none. */
  static String get(Member member, String key) {
    return isKnownToBeEmpty(member) ? "" : member.getMetadataOrDefault(key, "");
  }

  private static boolean isKnownToBeEmpty(Member member) {
    try {
      Field map = Member.class.getDeclaredField("metadata_");
      return map.trySetAccessible() && map.get(member) == null;
    } catch (ReflectiveOperationException generatedCodeHasChanged) {
      return false;
    }
  }
}
