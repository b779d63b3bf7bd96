package io.baton.jepsen.jobs;

import java.util.Locale;

/** The ways of running a job that the trial compares. */
enum JobKind {
  SPRING("@RunOnce"),
  SPRING_RETRY("@RunOnce, with retry"),
  ONCE_TIMER("baton once --cron"),
  ONCE_CRONTAB("baton once --every, from cron"),
  SHEDLOCK("ShedLock, lockAtLeastFor 35 s"),
  /** The control: clock skew must make it run due times twice. */
  SHEDLOCK_DEFAULT("ShedLock, no lockAtLeastFor");

  private final String title;

  JobKind(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  boolean usesBaton() {
    return this != SHEDLOCK && this != SHEDLOCK_DEFAULT;
  }

  /** Returns what the names of this kind's jobs start with. A number follows. */
  String prefix() {
    return name().toLowerCase(Locale.ROOT) + "_";
  }
}
