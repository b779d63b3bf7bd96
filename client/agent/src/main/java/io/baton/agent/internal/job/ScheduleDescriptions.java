package io.baton.agent.internal.job;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The format of a schedule's description, which the job's record stores. It must not change,
 * because members of different releases read each other's descriptions.
 *
 * <p>Local times are described as {@code TEXT (ZONE)}. {@code ZONE} is {@code UTC}, an offset such
 * as {@code +02:00}, or a region such as {@code Europe/Berlin}. A schedule with several parts has
 * their descriptions in sorted order, separated by {@code "; "}. A text that is too long is cut,
 * and ends with its hash and its zones.
 */
public final class ScheduleDescriptions {
  public static final int MAX_CHARS = 255;

  private static final String SEPARATOR = "; ";
  private static final Pattern ZONE = Pattern.compile(" \\(([^() ]+)\\)(?=; |$)");
  private static final Pattern REGION =
      Pattern.compile(
          "(Africa|America|Antarctica|Asia|Atlantic|Australia|Europe|Indian|Pacific)/.+");

  private ScheduleDescriptions() {}

  /** Describes local times in a zone. */
  public static String inZone(String text, ZoneId zone) {
    String suffix = " (" + idOf(zone) + ")";
    return text.length() + suffix.length() > MAX_CHARS ? shortened(text, suffix) : text + suffix;
  }

  /** Describes a schedule with several parts. A shortened description keeps their zones. */
  public static String ofParts(List<String> parts) {
    String text = String.join(SEPARATOR, parts.stream().sorted().toList());
    if (text.length() <= MAX_CHARS) {
      return text;
    }
    String zones =
        zonesIn(text).stream()
            .distinct()
            .map(zone -> SEPARATOR + "... (" + idOf(zone) + ")")
            .collect(Collectors.joining());
    return shortened(text, zones);
  }

  /** Returns the name of a zone. "UTC", "Etc/UTC" and "GMT" must not look like different zones. */
  public static String idOf(ZoneId zone) {
    String id = zone.normalized().getId();
    return id.equals("Z") ? "UTC" : id;
  }

  /**
   * Returns the zones that a description names, in its order.
   *
   * @throws IllegalStateException if it names a region that this JVM does not know
   */
  static List<ZoneId> zonesIn(String description) {
    List<ZoneId> zones = new ArrayList<>();
    for (Matcher zone = ZONE.matcher(description); zone.find(); ) {
      try {
        zones.add(ZoneId.of(zone.group(1)));
      } catch (DateTimeException notAZone) {
        if (REGION.matcher(zone.group(1)).matches()) {
          throw new IllegalStateException(
              "this JVM does not know the job's time zone " + zone.group(1) + "; update the JVM",
              notAZone);
        }
      }
    }
    return zones;
  }

  private static String shortened(String text, String suffix) {
    String end = "... #" + Integer.toHexString(text.hashCode()) + suffix;
    return text.substring(0, Math.max(0, MAX_CHARS - end.length())) + end;
  }
}
