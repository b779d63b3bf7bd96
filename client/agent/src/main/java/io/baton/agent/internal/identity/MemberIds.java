package io.baton.agent.internal.identity;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Generates member ids that are valid whatever the machine's host name is. */
public final class MemberIds {
  private static final int MAX_CHARS = 63;
  private static final int SUFFIX_CHARS = 8;

  private MemberIds() {}

  /** See {@link io.baton.agent.Agent#generateMemberId}. */
  public static String generate(String hostName, @Nullable Path stateDirectory) {
    // The full host name is hashed too, because truncation may make two names equal.
    UUID source =
        stateDirectory == null
            ? UUID.randomUUID()
            : UUID.nameUUIDFromBytes(
                (hostName + "\n" + stateDirectory.toAbsolutePath().normalize())
                    .getBytes(StandardCharsets.UTF_8));
    String host = truncate(normalize(hostName), MAX_CHARS - SUFFIX_CHARS - 1);
    return (host.isEmpty() ? "member" : host) + "-" + source.toString().substring(0, SUFFIX_CHARS);
  }

  /** Returns the closest valid name, or an empty string if the text has no letter or digit. */
  public static String normalize(String text) {
    String name =
        text.toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9._-]+", "-")
            .replaceAll("^[._-]+|[._-]+$", "");
    return truncate(name, MAX_CHARS);
  }

  private static String truncate(String text, int maxChars) {
    return text.substring(0, Math.min(text.length(), maxChars));
  }
}
