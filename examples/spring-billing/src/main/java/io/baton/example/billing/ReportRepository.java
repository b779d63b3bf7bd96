package io.baton.example.billing;

import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

interface ReportRepository extends Repository<DailyReport, Long> {
  @Query("select coalesce(sum(balanceCents), 0) from Account")
  long sumOfBalances();

  DailyReport save(DailyReport report);
}
