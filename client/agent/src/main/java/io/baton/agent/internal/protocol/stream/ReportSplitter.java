package io.baton.agent.internal.protocol.stream;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.LeaseRelease;
import io.baton.agent.internal.protocol.OutboundMessage.ForcedStop;
import io.baton.agent.internal.protocol.OutboundMessage.Lapse;
import io.baton.agent.internal.protocol.OutboundMessage.SlotEpoch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Splits the report about many leases into parts, because a coordinator closes a stream that
 * carries a message of more than 256 KB. All entries for one lease go into the same part. Splitting
 * is safe, because the coordinator infers nothing from what a report omits.
 */
public final class ReportSplitter {
  static final int MAX_LEASES = 1_000;
  static final int MAX_BYTES = 128 * 1024;

  private static final int MAX_DETAIL_CHARS = 512;
  private static final int BYTES_PER_LEASE = 64;
  private static final int BYTES_PER_CHAR = 3;

  private final List<Part> done = new ArrayList<>();
  private Part currentPart = new Part();

  /** The lists of one report message. */
  public static final class Part {
    public final List<SlotEpoch> started = new ArrayList<>();
    public final List<SlotEpoch> unconfirmed = new ArrayList<>();
    public final List<Lapse> lapsed = new ArrayList<>();
    public final List<SlotEpoch> stopped = new ArrayList<>();
    public final List<Lapse> releasing = new ArrayList<>();
    public final List<SlotEpoch> demoting = new ArrayList<>();
    public final List<ForcedStop> forced = new ArrayList<>();
    private int leaseCount;
    private int bytes;
  }

  private ReportSplitter() {}

  /** Splits the leases into parts. Returns at least one part, even if there are no leases. */
  public static List<Part> split(Collection<LeaseLifecycle> leases) {
    ReportSplitter parts = new ReportSplitter();
    leases.forEach(parts::add);
    parts.done.add(parts.currentPart);
    return parts.done;
  }

  private void add(LeaseLifecycle lease) {
    LeaseRelease release = lease.release();
    boolean releasing = release != null && release.byHolder() && lease.lapse() == null;
    String detail = truncate(release != null && releasing ? release.detail() : lease.detail());
    String forcedReason = lease.phase() == Phase.STOPPED ? lease.forcedReason() : null;
    String forced = forcedReason == null ? "" : truncate(forcedReason);
    int bytes = BYTES_PER_LEASE + BYTES_PER_CHAR * (detail.length() + forced.length());
    if (currentPart.leaseCount == MAX_LEASES || currentPart.bytes + bytes > MAX_BYTES) {
      done.add(currentPart);
      currentPart = new Part();
    }
    currentPart.leaseCount++;
    currentPart.bytes += bytes;
    addEntries(lease, detail, currentPart);
    if (release != null && releasing) {
      currentPart.releasing.add(new Lapse(lease.slot(), lease.epoch(), release.cause(), detail));
    }
    if (forcedReason != null) {
      currentPart.forced.add(new ForcedStop(lease.slot(), lease.epoch(), forced));
    }
  }

  private static void addEntries(LeaseLifecycle lease, String detail, Part part) {
    SlotEpoch grant = new SlotEpoch(lease.slot(), lease.epoch());
    Cause cause = lease.lapse();
    if (lease.phase() == Phase.ACTIVE && !lease.isOpening()) {
      part.started.add(grant);
      if (!lease.hasStartSucceeded()) {
        part.unconfirmed.add(grant);
      }
    }
    if (cause != null) {
      part.lapsed.add(new Lapse(grant.slot(), grant.epoch(), cause, detail));
    }
    if (lease.phase() == Phase.STOPPED) {
      part.stopped.add(grant);
    }
    if (lease.isDemoting()) {
      part.demoting.add(grant);
    }
  }

  private static String truncate(String detail) {
    return detail.length() <= MAX_DETAIL_CHARS ? detail : detail.substring(0, MAX_DETAIL_CHARS);
  }
}
