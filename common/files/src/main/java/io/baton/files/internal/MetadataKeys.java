package io.baton.files.internal;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The keys of a member's metadata that coordinators interpret. They are part of the protocol, and
 * are stored in the log, so they must never change.
 */
public final class MetadataKeys {
  /** Marks a member whose supervisor restarts a hung program. It is told of each pause. */
  public static final String RESTART_UNHEALTHY = "baton.restart-unhealthy";

  /** Marks a member of {@code baton run --api}, which can hold several slots but expects one. */
  public static final String LOCAL_API = "baton.api";

  /**
   * Lists the member's floating IP addresses, and requests the check that its group is safe for
   * them.
   */
  public static final String FLOATING_IP = "baton.floating-ip";

  /**
   * States the shortest TTL that the member can work with. The coordinators reject a change to a
   * shorter one.
   */
  public static final String MIN_TTL_MILLIS = "baton.min-ttl-millis";

  /**
   * Lists the group settings that would have no effect on the member, separated by commas. The
   * coordinators reject such a setting, or the member if the setting came first.
   */
  public static final String UNSUPPORTED = "baton.unsupported";

  /** The entry of {@link #UNSUPPORTED} for {@code command} checks. */
  public static final String UNSUPPORTED_COMMAND_CHECKS = "command-checks";

  /** The entry of {@link #UNSUPPORTED} for {@code max-lag}. */
  public static final String UNSUPPORTED_MAX_LAG = "max-lag";

  /** Marks a member whose agent knows {@link HttpOptions}. Views of members leave it out. */
  public static final String HTTP_OPTIONS = "baton.http";

  /** The rollout ID of the member's release. */
  public static final String ROLLOUT = "baton.rollout";

  /** Hashes of the job names in the crontab of a member of {@code baton cron}. */
  public static final String CRONTAB_JOBS = "baton.crontab-jobs";

  /** The version of the crontab of a member of {@code baton cron}. */
  public static final String CRONTAB_VERSION = "baton.crontab-version";

  private static final int MAX_CHARS = 4_096;

  private MetadataKeys() {}

  /** Returns the metadata with {@link #HTTP_OPTIONS}, unless that would exceed its limit. */
  public static Map<String, String> withSupported(Map<String, String> metadata) {
    Map<String, String> all = new LinkedHashMap<>(metadata);
    all.put(HTTP_OPTIONS, "");
    int chars = String.join("", all.keySet()).length() + String.join("", all.values()).length();
    return chars > MAX_CHARS ? metadata : all;
  }

  /** Returns the metadata as its member has set it. */
  public static Map<String, String> withoutSupported(Map<String, String> metadata) {
    Map<String, String> own = new LinkedHashMap<>(metadata);
    own.remove(HTTP_OPTIONS);
    return own;
  }
}
