package io.baton.kubernetes;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An annotation that records for which group, and from which view, an object was written.
 *
 * @param owner the group and slot, as in {@code jobs/0}; empty if version 0.2.0 wrote the object
 * @param clusterId the Baton cluster; empty if version 0.2.0 wrote the object
 * @param epoch the epoch of the active member in that view, or 0 if there was none
 */
record RouteStamp(String owner, String clusterId, long revision, long epoch) {
  /** The stamp of an object that Baton has not written. */
  static final RouteStamp NONE = new RouteStamp("", "", 0, 0);

  /** The only annotation of an object that version 0.2.0 wrote. It is read, but not written. */
  private static final String REVISION = "baton.io/revision";

  private static final String NUMBER = "[0-9]{1,18}";

  /** Later versions may append fields. */
  private static final Pattern FORMAT =
      Pattern.compile(
          "owner=(\\S+) cluster=(\\S*) revision=(" + NUMBER + ") epoch=(" + NUMBER + ")( .*)?");

  /** Reads the stamp in the given annotation. A malformed annotation counts as missing. */
  static RouteStamp read(HasMetadata object, String annotation) {
    Map<String, String> annotations =
        requireNonNullElse(object.getMetadata().getAnnotations(), Map.of());
    Matcher stamp = FORMAT.matcher(annotations.getOrDefault(annotation, ""));
    if (stamp.matches()) {
      return new RouteStamp(
          stamp.group(1),
          stamp.group(2),
          Long.parseLong(stamp.group(3)),
          Long.parseLong(stamp.group(4)));
    }
    String revision = annotations.getOrDefault(REVISION, "");
    return revision.matches(NUMBER) ? new RouteStamp("", "", Long.parseLong(revision), 0) : NONE;
  }

  /** Returns the annotations that store this stamp. */
  Map<String, String> toAnnotations(String annotation) {
    return Map.of(
        annotation,
        "owner=" + owner + " cluster=" + clusterId + " revision=" + revision + " epoch=" + epoch);
  }

  boolean hasAnotherOwnerThan(RouteStamp other) {
    return !owner.isEmpty() && !owner.equals(other.owner);
  }

  boolean isSameCluster(RouteStamp other) {
    return clusterId.equals(other.clusterId);
  }

  /** Returns whether both stamps describe the same lease, or both describe a slot without one. */
  boolean isSameLease(RouteStamp other) {
    return owner.equals(other.owner) && isSameCluster(other) && epoch == other.epoch;
  }
}
