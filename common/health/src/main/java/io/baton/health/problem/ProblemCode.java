package io.baton.health.problem;

import java.util.Locale;

/**
 * The catalogue of problems. Scripts and alerts rely on the {@linkplain #id ids}, so removing one
 * needs an upgrade step. The comments are the text of the reference page.
 */
public enum ProblemCode {
  // The groups

  /** A group has no active member. If one is starting, the text says for how long. */
  NO_ACTIVE(Area.GROUPS, Severity.DOWN),

  /**
   * A group has active members, but none of them works: each one hangs, fails as a whole, or is
   * starting again in a crash loop. Or a handover waits for work that has not stopped although it
   * was interrupted.
   */
  NOT_WORKING(Area.GROUPS, Severity.DOWN),
  /**
   * A group has never had a member. It is a note until the leader has seen it for ten minutes. In
   * {@code baton status GROUP}, it is reported as {@code no-active}.
   */
  GROUP_UNUSED(Area.GROUPS, Severity.WARNING),
  /**
   * Fewer copies than {@code min-in-sync} are in sync and connected, so the primary acknowledges no
   * writes.
   */
  WRITES_BLOCKED(Area.GROUPS, Severity.DOWN),
  /** No member could take over from an active one. */
  NO_STANDBY(Area.GROUPS, Severity.WARNING),
  /**
   * A standby's check fails, or its last start did, so a failover to it would probably fail too.
   */
  CANNOT_START(Area.GROUPS, Severity.WARNING),
  /** A rollout ID has not passed its trial yet, so its standbys fail their readiness probes. */
  ROLLOUT_PENDING(Area.GROUPS, Severity.NOTE),
  /**
   * A rollout ID has failed its trial. The problem ends when its members are gone, or one of them
   * starts successfully.
   */
  ROLLOUT_FAILED(Area.GROUPS, Severity.WARNING),

  /**
   * No standby has the rollout ID of an active member, so a failover would change the release. It
   * is a note for the first hour.
   */
  ROLLOUT_DIFFERS(Area.GROUPS, Severity.WARNING),
  /**
   * A member's work has failed more than three times in a row. The problem ends when the work has
   * run for a minute plus {@code max-silence}, or another member has taken over. It is a note once
   * the work has run for 10 s, and for twice as long as all of the failed tries together.
   */
  CRASH_LOOP(Area.GROUPS, Severity.WARNING),
  /**
   * A group's holders have lost their leases more than three times in ten minutes, as when renewals
   * are late or processes die. The problem ends after twice the longest time between two of these
   * losses, and 30 s at least.
   */
  LEASES_LOST(Area.GROUPS, Severity.WARNING),
  /** An active member has not renewed its lease for 45 s, and the group's TTL has yet to pass. */
  HOLDER_SILENT(Area.GROUPS, Severity.WARNING),
  /** Some slots of a group have no active member that works. */
  SLOTS_UNFILLED(Area.GROUPS, Severity.WARNING),
  /**
   * A slot of a sharded group has failed more than once in a row. The problem ends when the slot
   * has worked for a minute.
   */
  SLOT_FAILING(Area.GROUPS, Severity.WARNING),
  /**
   * A planned handover is waiting for the active member to finish its work, or in the drain of a
   * host or zone, for another group's handover.
   */
  HANDOVER_PENDING(Area.GROUPS, Severity.WARNING),
  /**
   * A holder's leases or locks have been due to end for 1 s, but no majority of the coordinators
   * confirms that its extensions have run out.
   */
  FAILOVER_WAITING(Area.GROUPS, Severity.WARNING),
  /** A slot stays free until an operator fails it over. */
  MANUAL_FAILOVER(Area.GROUPS, Severity.WARNING),
  /** A slot has candidates only in other zones, and moving it there needs an operator. */
  CROSS_ZONE_WAIT(Area.GROUPS, Severity.WARNING),
  /**
   * A group has exhausted its flap budget. It does not fail over until an operator acknowledges
   * that.
   */
  FLAPPING(Area.GROUPS, Severity.WARNING),
  /** A member that lost its lease may still be active by the agreement of its peers. */
  AGREEMENT_OPEN(Area.GROUPS, Severity.WARNING),
  /**
   * A {@code hold-if-peers-agree} group would not survive the loss of all coordinators now. It is a
   * note while the first probes are pending, and if only an upgrade is missing.
   */
  OUTAGE_UNPROTECTED(Area.GROUPS, Severity.WARNING),
  /** Automatic failover is paused for a group. */
  GROUP_PAUSED(Area.GROUPS, Severity.WARNING),
  /** Automatic failover is paused for the whole cluster. */
  PAUSED(Area.GROUPS, Severity.WARNING),
  /**
   * A group's members cannot satisfy one of its settings, or a replicated group has no {@code
   * stall-timeout}. It is a note if that risks no write, and for {@code hold-if-fenced}, which
   * weakens a guarantee on purpose. It is always a note in {@code baton doctor}.
   */
  GROUP_SETTING(Area.GROUPS, Severity.WARNING),
  /** The coordinators' data was rolled back, so some groups get no leases. */
  OLD_COPY(Area.GROUPS, Severity.WARNING),

  // Drains

  /** A present member is drained, or a host or zone with present members. */
  MEMBER_DRAINED(Area.GROUPS, Severity.WARNING),
  /**
   * Drained members, hosts or zones are absent, and would still be drained if they returned. After
   * ten days of absence they are no longer reported.
   */
  ABSENT_DRAINED(Area.GROUPS, Severity.NOTE),
  /**
   * A drained member stays active, because no member can take over, or its handover was aborted or
   * has failed.
   */
  DRAIN_BLOCKED(Area.GROUPS, Severity.WARNING),

  // Members

  /** A member's health check fails, a part of its work does, or it reports that it is unhealthy. */
  MEMBER_UNHEALTHY(Area.GROUPS, Severity.WARNING),
  /**
   * An active member is not ready: it has restarted its work, or a check has not passed since its
   * start.
   */
  STARTING(Area.GROUPS, Severity.WARNING),
  /**
   * A member has work that hangs, such as a job, one of its slots, or the work of a former role. In
   * the last case, it is no standby until that work ends.
   */
  WORK_STUCK(Area.GROUPS, Severity.WARNING),
  /** Work has been silent for unusually long, in a group without {@code max-silence}. */
  WORK_SILENT(Area.GROUPS, Severity.WARNING),
  /**
   * A member does not run one of its group's health checks, or cannot see the progress of its work
   * although the group has {@code max-silence}.
   */
  CHECK_NOT_RUN(Area.GROUPS, Severity.WARNING),
  /** A standby of {@code baton run --warm} has had to stop its command. */
  COMMAND_STOPPED(Area.GROUPS, Severity.WARNING),
  /** A hook of {@code baton run --warm} may not have reached all of the command's processes. */
  ROLE_UNCERTAIN(Area.GROUPS, Severity.WARNING),
  /** A member of {@code baton run --api} is active, but no process has asked for the role. */
  ROLE_UNUSED(Area.GROUPS, Severity.WARNING),
  /**
   * On a standby of {@code baton run --unit}, a unit is running, or its stop was cut short. Or a
   * member's command has handed its work to a daemon.
   */
  UNIT_NOT_STOPPED(Area.GROUPS, Severity.WARNING),

  // Replicated data

  /** A synchronous group acknowledges writes that only its primary has. */
  NO_STANDBY_IN_SYNC(Area.GROUPS, Severity.WARNING),
  /** A standby does not receive the primary's log. */
  NOT_FOLLOWING(Area.GROUPS, Severity.WARNING),
  /** A standby does not apply the log that it has. */
  REPLAY_STOPPED(Area.GROUPS, Severity.WARNING),
  /** A replicated service reports a problem that needs an operator. */
  SERVICE_WARNING(Area.GROUPS, Severity.WARNING),
  /**
   * The primary retains its log for an absent member, whose copy has neither expired nor been
   * forgotten.
   */
  LOG_RETAINED(Area.GROUPS, Severity.WARNING),
  /** A replicated service needs a restart. */
  RESTART_NEEDED(Area.GROUPS, Severity.WARNING),

  // Jobs

  /**
   * No member claimed a due time within the maximum lateness. The problem ends when a due time is
   * claimed, or a requested run succeeds.
   */
  JOB_MISSED(Area.GROUPS, Severity.WARNING),
  /** The latest run of a job failed. The problem ends when the next run begins. */
  JOB_FAILED(Area.GROUPS, Severity.WARNING),
  /** The latest run of a job was interrupted. The problem ends when the next run begins. */
  JOB_INTERRUPTED(Area.GROUPS, Severity.WARNING),
  /**
   * A run lasts longer than the period or delay plus the maximum lateness, and twice as long as any
   * recent success. Without a schedule, the limit is 25 h.
   */
  JOB_OVERRUN(Area.GROUPS, Severity.WARNING),
  /**
   * The latest claimed due time is more than 3 min ahead of the leader's clock. The problem ends
   * when the clock catches up, or the claim is set aside.
   */
  JOB_FUTURE_RECORD(Area.GROUPS, Severity.WARNING),
  /**
   * Members have been replacing each other's schedule for 5 min, and do so twice more. The problem
   * ends if none has changed it by 5 min after the next due time, or after an hour at most if the
   * members keep running.
   */
  JOB_SCHEDULE_CONFLICT(Area.GROUPS, Severity.WARNING),
  /**
   * The members of {@code baton cron} have different versions of the crontab. At each due time,
   * only the lines of one version run.
   */
  CRONTAB_DIFFERS(Area.GROUPS, Severity.WARNING),

  // The coordinators

  /** Too few coordinators are running to make decisions and renew leases. */
  NO_QUORUM(Area.COORDINATORS, Severity.DOWN),

  /**
   * A majority of the coordinators is running, but stalled disks leave too few that can write, so
   * no failover can happen. {@code baton status --check} also reports it if a coordinator responds,
   * but the cluster does not confirm a read in time.
   */
  CANNOT_DECIDE(Area.COORDINATORS, Severity.DOWN),
  /** The coordinator that responded has no leader, so the active members are unknown. */
  NO_LEADER(Area.COORDINATORS, Severity.DOWN),
  /**
   * Renewals are overdue, so leases and locks live on extensions. They end {@code lease.max-ttl}
   * after their last renewal.
   */
  LEASES_EXTENDED(Area.COORDINATORS, Severity.WARNING),
  /** A coordinator does not respond to the leader. */
  COORDINATOR_DOWN(Area.COORDINATORS, Severity.WARNING),
  /** A coordinator is more than 5,000 log entries or 10 s behind the leader. */
  COORDINATOR_BEHIND(Area.COORDINATORS, Severity.WARNING),
  /**
   * For 40 s, members have been unable to reach a running coordinator. Members that use only a
   * balancer do not count.
   */
  PATH_BROKEN(Area.COORDINATORS, Severity.WARNING),
  /** A coordinator is being added or removed, or that operation was interrupted. */
  COORDINATOR_WITHOUT_VOTE(Area.COORDINATORS, Severity.WARNING),
  /** A coordinator has stopped, because its state differs from the majority's. */
  COORDINATOR_DIVERGED(Area.COORDINATORS, Severity.WARNING),
  /** The coordinators' states differ, and no majority shows which one is wrong. */
  STATE_MISMATCH(Area.COORDINATORS, Severity.WARNING),
  /** The cluster has a leader, but this machine cannot reach it. */
  LEADER_UNREACHABLE(Area.COORDINATORS, Severity.DOWN, Source.DOCTOR),
  /** A coordinator is not serving requests yet. The severity is DOWN if none is. */
  COORDINATOR_STARTING(Area.COORDINATORS, Severity.WARNING, Source.DOCTOR),
  /** A coordinator responds, but does not return its status or its diagnostics. */
  COORDINATOR_BUSY(Area.COORDINATORS, Severity.WARNING, Source.DOCTOR),
  /**
   * The number of voters is even, which adds no fault tolerance. Except in {@code baton doctor}, it
   * is a note for the first hour, unless there are only two.
   */
  EVEN_NUMBER(Area.COORDINATORS, Severity.WARNING),
  /**
   * Only one voter is left, as after a restore with {@code --alone}. Its configuration lists three
   * or more coordinators.
   */
  NO_REDUNDANCY(Area.COORDINATORS, Severity.WARNING),
  /** The cluster was set up with one coordinator, so it tolerates no failure. */
  SINGLE_COORDINATOR(Area.COORDINATORS, Severity.NOTE),
  /**
   * The state has reached three quarters of the size at which the leader refuses growth, or a
   * coordinator's live data fills more than half of its heap. It exits if the heap is full.
   */
  HEAP_LOW(Area.COORDINATORS, Severity.WARNING),
  /**
   * For two minutes, a coordinator has used more than 75% of its CPUs, or its core thread has been
   * busy for more than 75% of the time.
   */
  CPU_HIGH(Area.COORDINATORS, Severity.WARNING),

  // Disks

  /**
   * A coordinator's free space is below {@code advanced.disk-watermark}. As the leader, it hands
   * over to one with room, and rejects changes if there is none.
   */
  DISK_FULL(Area.DISKS, Severity.WARNING),
  /** A coordinator's free space is below twice the watermark. */
  DISK_LOW(Area.DISKS, Severity.WARNING),
  /**
   * Three quarters of a coordinator's fsyncs have taken more than 50 ms for 15 s, or the median of
   * the five that {@code baton doctor} requests does.
   */
  DISK_SLOW(Area.DISKS, Severity.WARNING),
  /**
   * A coordinator's write with fsync fails, or does not complete within 5 s, or 3 s for {@code
   * baton doctor}. The coordinator tests that every 30 s.
   */
  DISK_FAILING(Area.DISKS, Severity.WARNING),
  /**
   * A coordinator's latest scheduled backup failed, or it may not write to {@code backup.dir}. The
   * problem outlasts a restart, and ends when a backup succeeds.
   */
  BACKUP_FAILED(Area.DISKS, Severity.WARNING),
  /** A coordinator has completed no scheduled backup for two intervals and 3 min. */
  BACKUP_OVERDUE(Area.DISKS, Severity.WARNING),
  /**
   * The only coordinator writes no backups outside its data directory, so the loss of that
   * directory would lose the cluster.
   */
  NO_BACKUP(Area.DISKS, Severity.WARNING),

  // Certificates

  /**
   * The certificate of a coordinator, a trusted CA or a connected member expires within 30 days,
   * and is in the last quarter of its lifetime. It is a note if the certificate is short-lived, and
   * the member does not report renewals.
   */
  CERTIFICATE_ENDING(Area.CERTIFICATES, Severity.WARNING),
  /** Such a certificate has expired. Open connections still work. */
  CERTIFICATE_EXPIRED(Area.CERTIFICATES, Severity.WARNING),
  /** Such a certificate is not valid yet. */
  CERTIFICATE_EARLY(Area.CERTIFICATES, Severity.WARNING),

  // Credentials

  /**
   * A coordinator refuses an agent that it knows: its account does not allow its group or member
   * id, its certificate from a trusted CA is outdated, or its process authenticated within the last
   * hour. The problem ends when the agent is accepted, or 2 min after its last attempt.
   */
  MEMBER_REFUSED(Area.CREDENTIALS, Severity.WARNING),
  /**
   * A client tries to act as an agent with an unknown token, an untrusted certificate or no
   * credentials. Anyone who reaches the port can cause this.
   */
  CLIENT_REFUSED(Area.CREDENTIALS, Severity.NOTE),
  /**
   * A coordinator rejects the CLI's certificate or token, or its account may not read the status.
   */
  CREDENTIALS_REFUSED(Area.CREDENTIALS, Severity.WARNING, Source.DOCTOR),
  /**
   * A connected member, proxy or watch uses a token that has been replaced, and loses access when
   * that token ends. It is a note while more than 7 days remain.
   */
  OLD_TOKEN(Area.CREDENTIALS, Severity.WARNING),
  /**
   * A coordinator or a member cannot reload its credentials, for example because a certificate was
   * replaced without its key. It keeps those that it has loaded, but could not restart.
   */
  CREDENTIALS_UNUSABLE(Area.CREDENTIALS, Severity.WARNING),
  /**
   * The CLI's TLS handshake with a coordinator fails, as when the port has no TLS, or the
   * certificate is from an untrusted CA or for another host.
   */
  TLS_FAILED(Area.CREDENTIALS, Severity.WARNING, Source.DOCTOR),

  // Endpoints and ports

  /** No endpoint responds. */
  NOBODY_ANSWERS(Area.ENDPOINTS, Severity.DOWN, Source.DOCTOR),
  /** An endpoint is not the address of a coordinator of this cluster. */
  ENDPOINT_STALE(Area.ENDPOINTS, Severity.WARNING, Source.DOCTOR),
  /** {@code BATON_ENDPOINTS} omits a coordinator. */
  ENDPOINT_MISSING(Area.ENDPOINTS, Severity.NOTE, Source.DOCTOR),
  /**
   * This machine cannot reach the API port of a coordinator. {@code baton status} reports this too.
   */
  API_UNREACHABLE(Area.PORTS, Severity.WARNING, Source.DOCTOR),
  /** This machine cannot reach the HTTP port of a coordinator. */
  HTTP_UNREACHABLE(Area.PORTS, Severity.NOTE, Source.DOCTOR),
  /** Other coordinators cannot reach the API port or the Raft port of a coordinator. */
  PEER_UNREACHABLE(Area.PORTS, Severity.WARNING),
  /** A different coordinator responds at the address of a coordinator. */
  ADDRESS_TAKEN(Area.PORTS, Severity.WARNING),

  // Versions and settings

  /**
   * The coordinators run different versions. Except in {@code baton doctor}, it is a note for the
   * first hour.
   */
  VERSIONS_DIFFER(Area.VERSIONS, Severity.WARNING),
  /** The CLI's version differs from that of the coordinators. */
  COMMAND_VERSION(Area.VERSIONS, Severity.NOTE, Source.DOCTOR),
  /** All coordinators support a higher feature level. The leader raises it by itself. */
  LEVEL_RAISABLE(Area.VERSIONS, Severity.NOTE),
  /**
   * {@code timing.election-timeout} or {@code tls.mode} differs between coordinators. Except in
   * {@code baton doctor}, it is a note for the first hour.
   */
  SETTINGS_DIFFER(Area.SETTINGS, Severity.WARNING),
  /** The cluster requires TLS, but access control is off, so every client is an admin. */
  ACCESS_OPEN(Area.SETTINGS, Severity.WARNING),
  /**
   * A coordinator serves remote clients without authentication. With {@code --dev}, it is a note.
   */
  INSECURE(Area.SETTINGS, Severity.WARNING),

  // Time

  /**
   * A group's TTL is below the safe TTL, and an agent does not support extensions, so leases may
   * expire when the leader changes.
   */
  TTL_UNSAFE(Area.ROUND_TRIPS, Severity.WARNING),
  /**
   * A TTL is too short for three consecutive renewals, if each takes as long as a linearizable read
   * from this machine.
   */
  TTL_TIGHT(Area.ROUND_TRIPS, Severity.WARNING, Source.DOCTOR),
  /**
   * A round trip between coordinators takes more than half of the minimum election timeout, for 90
   * s or in the test of {@code baton doctor}.
   */
  ELECTION_TIGHT(Area.ROUND_TRIPS, Severity.WARNING),
  /**
   * A wall clock differs from the majority by more than 1 s. It is a note if that is this machine's
   * clock.
   */
  CLOCK_OFFSET(Area.CLOCKS, Severity.WARNING),
  /**
   * A monotonic clock runs more than 0.5% faster or slower than the majority. Leases tolerate 1%
   * between two machines.
   */
  CLOCK_RATE(Area.CLOCKS, Severity.WARNING);

  /** Where the facts of a problem come from. */
  public enum Source {
    /** The coordinators publish the facts, so every display shows the problem. */
    CLUSTER,
    /** {@code baton doctor} measures the facts from the machine on which it runs. */
    DOCTOR
  }

  private final Area area;
  private final Severity severity;
  private final Source source;

  ProblemCode(Area area, Severity severity) {
    this(area, severity, Source.CLUSTER);
  }

  ProblemCode(Area area, Severity severity, Source source) {
    this.area = area;
    this.severity = severity;
    this.source = source;
  }

  /** Returns the stable code, such as {@code no-standby}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public Area area() {
    return area;
  }

  /** Returns the usual severity. A rule may report another one. */
  public Severity severity() {
    return severity;
  }

  public Source source() {
    return source;
  }
}
