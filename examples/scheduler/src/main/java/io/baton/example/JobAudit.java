package io.baton.example;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An audit of the jobs up to a given id: how many ran twice, how many were lost, and which members
 * ran them in which order.
 *
 * @param jobs the id of the last audited job; every job from 1 to this id was submitted
 * @param runs the total number of runs of these jobs
 * @param ranTwice the number of jobs with more than one run
 * @param lost the number of jobs that have no run, are not marked done, or are missing
 * @param epochSpans the epochs that ran jobs, in commit order
 */
record JobAudit(long jobs, long runs, long ranTwice, long lost, List<EpochSpan> epochSpans) {

  /** A sequence of consecutive runs by one member under one epoch. */
  record EpochSpan(long epoch, String member, long runs) {}

  JobAudit {
    epochSpans = List.copyOf(epochSpans);
  }

  /** Returns the id of the newest job, or 0 if there are no jobs. */
  static long newestJob(Connection connection) throws SQLException {
    return count(connection, "SELECT COALESCE(MAX(id), 0) FROM jobs WHERE id > ?", 0);
  }

  /** Returns how many of the jobs up to {@code last} are not done yet. */
  static long countPending(Connection connection, long last) throws SQLException {
    return count(connection, "SELECT COUNT(*) FROM jobs WHERE state <> 'DONE' AND id <= ?", last);
  }

  /** Audits the jobs from 1 to {@code last}. */
  static JobAudit read(Connection connection, long last) throws SQLException {
    long runs = count(connection, "SELECT COUNT(*) FROM runs WHERE job_id <= ?", last);
    long ranTwice =
        count(
            connection,
            """
            SELECT COUNT(*) FROM jobs j WHERE j.id <= ?
              AND (j.run_count > 1 OR (SELECT COUNT(*) FROM runs r WHERE r.job_id = j.id) > 1)\
            """,
            last);
    long done =
        count(
            connection,
            """
            SELECT COUNT(*) FROM jobs j WHERE j.id <= ? AND j.state = 'DONE'
              AND EXISTS (SELECT 1 FROM runs r WHERE r.job_id = j.id)\
            """,
            last);
    return new JobAudit(last, runs, ranTwice, last - done, epochSpans(connection, last));
  }

  /** Returns true if the epochs strictly increased, and no epoch was used by two members. */
  boolean epochsIncrease() {
    for (int i = 1; i < epochSpans.size(); i++) {
      if (epochSpans.get(i).epoch <= epochSpans.get(i - 1).epoch) {
        return false;
      }
    }
    return true;
  }

  /** Returns the number of distinct members that ran jobs. */
  int members() {
    Set<String> names = epochSpans.stream().map(EpochSpan::member).collect(Collectors.toSet());
    return names.size();
  }

  boolean isSuccessful() {
    return jobs > 0 && ranTwice == 0 && lost == 0 && runs == jobs && epochsIncrease();
  }

  private static long count(Connection connection, String sql, long last) throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(sql)) {
      select.setLong(1, last);
      try (ResultSet row = select.executeQuery()) {
        row.next();
        return row.getLong(1);
      }
    }
  }

  // Run ids are generated while the fence row is locked, so their order is the commit order.
  private static List<EpochSpan> epochSpans(Connection connection, long last) throws SQLException {
    List<EpochSpan> epochSpans = new ArrayList<>();
    try (PreparedStatement select =
        connection.prepareStatement(
            "SELECT epoch, member FROM runs WHERE job_id <= ? ORDER BY id")) {
      select.setLong(1, last);
      try (ResultSet row = select.executeQuery()) {
        while (row.next()) {
          append(epochSpans, row.getLong(1), row.getString(2));
        }
      }
    }
    return epochSpans;
  }

  private static void append(List<EpochSpan> epochSpans, long epoch, String member) {
    int end = epochSpans.size() - 1;
    EpochSpan current = end < 0 ? null : epochSpans.get(end);
    if (current != null && current.epoch == epoch && current.member.equals(member)) {
      epochSpans.set(end, new EpochSpan(epoch, member, current.runs + 1));
    } else {
      epochSpans.add(new EpochSpan(epoch, member, 1));
    }
  }
}
