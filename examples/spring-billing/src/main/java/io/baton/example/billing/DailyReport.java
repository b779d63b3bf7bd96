package io.baton.example.billing;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import java.time.LocalDate;

/** The sum of all balances, as it was reported for a day. */
@Entity
public class DailyReport {
  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private Long id;

  private LocalDate reportedFor;
  private long balanceCents;

  protected DailyReport() {}

  DailyReport(LocalDate reportedFor, long balanceCents) {
    this.reportedFor = reportedFor;
    this.balanceCents = balanceCents;
  }

  public Long getId() {
    return id;
  }

  public LocalDate getReportedFor() {
    return reportedFor;
  }

  public long getBalanceCents() {
    return balanceCents;
  }
}
