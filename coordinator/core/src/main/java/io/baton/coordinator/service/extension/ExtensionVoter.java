package io.baton.coordinator.service.extension;

import io.baton.coordinator.service.Ticker;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One coordinator's votes on extensions and barriers (protocol rules 22 to 24, 28 and 29). Its
 * promises are only in memory, so after a restart it assumes the worst: that it has just extended
 * every ticket, and has also promised to extend none that its log covers.
 *
 * <p>Thread-safe. The core thread may be waiting for a disk, so the voter has its own copy of what
 * it needs from the state, and does no I/O under its lock.
 */
public final class ExtensionVoter {
  /** Limits the memory that requests for unknown sessions can take. */
  private static final int MAX_UNKNOWN_SESSIONS = 100_000;

  private final VoterPort port;
  private final Ticker ticker;
  private final long startedAtNanos;
  private final Map<Long, Owner> owners = new HashMap<>();
  private final Map<Long, SessionFloor> floors = new HashMap<>();
  private final ExtendedSessions extended = new ExtendedSessions();

  private boolean started;
  private boolean hasLostLog;
  private String clusterId = "";
  private long appliedIndex;
  private long accountsIndex;
  private long floorOfAll;
  private AppliedVoters applied;
  private Authorizer authorizer = (caller, memberships) -> true;

  /** Checks a caller against the applied accounts. It must not wait, nor write to a log. */
  public interface Authorizer {
    boolean mayExtend(VoterRequest.Caller caller, Map<String, String> memberships);
  }

  /** The agent of a session, and its member id in each group. */
  record Owner(String agentId, Map<String, String> memberships) {}

  /** The committed voters, and a time after which no earlier voters have confirmed an extension. */
  record AppliedVoters(Voters voters, long fingerprint, long sinceNanos) {
    AppliedVoters(Voters voters, long sinceNanos) {
      this(voters, voters.fingerprint(), sinceNanos);
    }
  }

  /** Creates a voter that refuses everything until {@link #start}. */
  public ExtensionVoter(VoterPort port, Ticker ticker) {
    this.port = port;
    this.ticker = ticker;
    this.startedAtNanos = ticker.nanos();
    this.applied = new AppliedVoters(Voters.CHANGING, startedAtNanos);
  }

  /** Sets the check of the callers. Without one, this voter trusts the receiving coordinator. */
  public synchronized void setAuthorizer(Authorizer check) {
    authorizer = check;
  }

  // ------------------------------------------------------------------ the log

  /** Starts voting, once the last index of the recovered log or snapshot is known. */
  public synchronized void start(long lastIndex) {
    floorOfAll = Math.max(floorOfAll, lastIndex);
    started = true;
  }

  /**
   * Must be called before a follower appends a configuration. {@link VoterPort#latest} alone would
   * hide a change that a second one has reverted.
   */
  public synchronized void onVotersAppended(long index, Voters voters) {
    if (voters.areChanging()) {
      floorOfAll = Math.max(floorOfAll, index);
    }
  }

  /**
   * Must be called for each committed configuration, before any later entry is applied. A new
   * leader must have had a call before it is ready. Voters change only through a joint
   * configuration.
   */
  public synchronized void onVotersApplied(long index, Voters voters) {
    onVotersAppended(index, voters);
    applied =
        new AppliedVoters(voters, voters.areChanging() ? ticker.nanos() : applied.sinceNanos());
  }

  // ------------------------------------------------------------------ votes

  /** Returns the positions of the requests that this voter agrees to. Agreement is binding. */
  public BitSet respond(List<? extends VoterRequest> requests) {
    long latestVoters = latestVoters();
    long flushedIndex = port.flushedIndex();
    BitSet agreed = new BitSet();
    for (int i = 0; i < requests.size(); i++) {
      agreed.set(i, agrees(requests.get(i), latestVoters, flushedIndex));
    }
    return agreed;
  }

  private synchronized boolean agrees(VoterRequest request, long latestVoters, long flushedIndex) {
    if (!started || clusterId.isEmpty() || !clusterId.equals(request.clusterId())) {
      return false;
    }
    if (request instanceof VoterRequest.Extension extension) {
      return extension.voters() == latestVoters && extend(extension);
    }
    return request instanceof VoterRequest.Barrier barrier && consent(barrier, flushedIndex);
  }

  private boolean consent(VoterRequest.Barrier barrier, long flushedIndex) {
    SessionFloor floor = floorOf(barrier.session());
    floor.onBarrier(barrier.index());
    // The entry on the disk is what restores the floor after a restart.
    return barrier.index() <= Math.min(appliedIndex, flushedIndex)
        && floor.consent(barrier.index(), barrier.quietNanos(), ticker.nanos());
  }

  private boolean extend(VoterRequest.Extension request) {
    long now = ticker.nanos();
    boolean agreed =
        request.index() > floorOfAll
            && mayBeMember(request)
            && isStillAuthorized(request)
            && floorOf(request.session()).extend(request.index(), request.unreportedFailure(), now);
    if (agreed && owners.containsKey(request.session())) {
      extended.add(request, now);
    }
    return agreed;
  }

  /**
   * A voter whose disk has stalled may not have applied the session or its join. After a restore or
   * a rollback, however, such a ticket may be from the lost log, which had the same cluster id.
   */
  private boolean mayBeMember(VoterRequest.Extension request) {
    boolean behind = appliedIndex < request.index();
    Owner owner = owners.get(request.session());
    return owner == null
        ? behind && !hasLostLog && floors.size() < owners.size() + MAX_UNKNOWN_SESSIONS
        : owner.agentId().equals(request.agentId()) && (behind || !owner.memberships().isEmpty());
  }

  /**
   * Checks the caller again if this voter has newer accounts than the receiving coordinator had
   * (protocol rule 29). Older accounts must not count, because they may lack the caller's new
   * token.
   */
  private boolean isStillAuthorized(VoterRequest.Extension request) {
    VoterRequest.Caller caller = request.caller();
    return caller == null
        || accountsIndex <= caller.checkedIndex()
        || authorizer.mayExtend(caller, memberships(request.session()));
  }

  private SessionFloor floorOf(long session) {
    return floors.computeIfAbsent(session, id -> new SessionFloor(startedAtNanos));
  }

  // ------------------------------------------------------------------ the applied state

  /** Adopts a snapshot, which may hide revocations and a change of the voters. */
  synchronized void onStateLoaded(String cluster, long index, Map<Long, Owner> sessions) {
    clusterId = cluster;
    floorOfAll = Math.max(floorOfAll, index);
    accountsIndex = index;
    owners.clear();
    owners.putAll(sessions);
    applied = new AppliedVoters(applied.voters(), ticker.nanos());
  }

  synchronized void setLostLog(boolean lost) {
    hasLostLog = lost;
  }

  synchronized void onAccountsChanged(long index) {
    accountsIndex = index;
  }

  synchronized void onApplied(String cluster, long index) {
    clusterId = cluster;
    appliedIndex = index;
  }

  synchronized void onSessionChanged(long session, @Nullable Owner owner) {
    if (owner == null) {
      owners.remove(session);
      extended.remove(session);
    } else {
      owners.put(session, owner);
    }
  }

  synchronized void onRenewed(long session) {
    extended.remove(session);
  }

  synchronized void raiseFloor(long session, long index) {
    floorOf(session).raise(index);
  }

  /** Forgets the ended sessions whose last extension can no longer delay a barrier. */
  synchronized void forgetEnded(long maxQuietNanos) {
    long now = ticker.nanos();
    floors
        .entrySet()
        .removeIf(entry ->
            !owners.containsKey(entry.getKey())
                && now - entry.getValue().extendedAtNanos() > maxQuietNanos);
  }

  // ------------------------------------------------------------------ queries

  /** Returns the fingerprint that a ticket must have. */
  public long latestVoters() {
    return port.latest().fingerprint();
  }

  /** Returns the index of the last applied entry. The accounts are at least that recent. */
  public synchronized long appliedIndex() {
    return appliedIndex;
  }

  /** Returns the session's member id by group, as far as this coordinator has applied the log. */
  public synchronized Map<String, String> memberships(long session) {
    Owner owner = owners.get(session);
    return owner == null ? Map.of() : owner.memberships();
  }

  /** Returns the milliseconds that are left to each session that lives on extensions. */
  public synchronized Map<Long, Long> extendedSessions() {
    return extended.remainingMillis(ticker.nanos());
  }

  synchronized boolean hasExtendedWithin(long session, long nanos) {
    return extended.isMoreRecent(session, nanos, ticker.nanos());
  }

  synchronized AppliedVoters appliedVoters() {
    return applied;
  }

  VoterPort port() {
    return port;
  }

  Ticker ticker() {
    return ticker;
  }
}
