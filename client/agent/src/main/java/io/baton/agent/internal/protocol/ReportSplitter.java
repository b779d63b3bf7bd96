package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.OutboundMessage.ForcedStop;
import io.baton.agent.internal.protocol.OutboundMessage.Lapse;
import io.baton.agent.internal.protocol.OutboundMessage.SlotEpoch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Splits the report about many leases into parts, because a coordinator closes a stream that carries a message of more than 256 KB. All entries for one lease go into the same part. Splitting is safe, because the coordinator infers nothing from what a report omits.
 */
final class ReportSplitter {
  static final int MAX_TENURES = 1_000;
  static final int MAX_BYTES = 128 * 1024;

  private static final int MAX_DETAIL_CHARS = 512;
  private static final int BYTES_A_TENURE = 64;
  private static final int BYTES_A_CHAR = 3;

  private final List<Part> done = new ArrayList<>();
  private Part filling = new Part();

  /**
   * The lists of one report message.
   */
  static final class Part {
    final List<SlotEpoch> started = new ArrayList<>();
    final List<Lapse> lapsed = new ArrayList<>();
    final List<SlotEpoch> stopped = new ArrayList<>();
    final List<Lapse> releasing = new ArrayList<>();
    final List<SlotEpoch> demoting = new ArrayList<>();
    final List<ForcedStop> forced = new ArrayList<>();
    private int tenures;
    private int bytes;

    /**
     * Reports each release as a lapse once it has finished, for a cluster below feature level 3.
     */
    void replaceReleasesWithLapses() {
      for (Lapse release : releasing) {
        if (stopped.contains(new SlotEpoch(release.slot(), release.epoch()))) {
          lapsed.add(release);
        }
      }
      releasing.clear();
    }
  }

  private ReportSplitter() {}

  /**
   * Splits the leases into parts. Returns at least one part, even if there are no leases.
   */
  static List<Part> of(Collection<LeaseLifecycle> tenures) {
    ReportSplitter parts = new ReportSplitter();
    tenures.forEach(parts::add);
    parts.done.add(parts.filling);
    return parts.done;
  }

  private void add(LeaseLifecycle tenure) {
    LeaseRelease release = tenure.release();
    boolean releasing = release != null && release.byHolder() && tenure.lapse() == null;
    String detail = shortened(release != null && releasing ? release.detail() : tenure.detail());
    String forcedBy = tenure.phase() == Phase.STOPPED ? tenure.forcedBy() : null;
    String forced = forcedBy == null ? "" : shortened(forcedBy);
    int bytes = BYTES_A_TENURE + BYTES_A_CHAR * (detail.length() + forced.length());
    if (filling.tenures == MAX_TENURES || filling.bytes + bytes > MAX_BYTES) {
      done.add(filling);
      filling = new Part();
    }
    filling.tenures++;
    filling.bytes += bytes;
    say(tenure, detail, filling);
    if (release != null && releasing) {
      filling.releasing.add(new Lapse(tenure.slot(), tenure.epoch(), release.cause(), detail));
    }
    if (forcedBy != null) {
      filling.forced.add(new ForcedStop(tenure.slot(), tenure.epoch(), forced));
    }
  }

  private static void say(LeaseLifecycle tenure, String detail, Part part) {
    SlotEpoch grant = new SlotEpoch(tenure.slot(), tenure.epoch());
    Cause cause = tenure.lapse();
    if (tenure.phase() == Phase.ACTIVE) {
      part.started.add(grant);
    }
    if (cause != null) {
      part.lapsed.add(new Lapse(grant.slot(), grant.epoch(), cause, detail));
    }
    if (tenure.phase() == Phase.STOPPED) {
      part.stopped.add(grant);
    }
    if (tenure.isDemoting()) {
      part.demoting.add(grant);
    }
  }

  private static String shortened(String detail) {
    return detail.length() <= MAX_DETAIL_CHARS ? detail : detail.substring(0, MAX_DETAIL_CHARS);
  }
}
