package trial;

import io.baton.spring.CurrentGrant;
import io.baton.spring.RunOnce;
import javax.sql.DataSource;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** A template. The trial's class SpringProgram adds a method for each job. */
@Component
public class ScheduledJobs {
  private final JobWork work;
  private final ShedLockJobs shedLock;

  public ScheduledJobs(DataSource database, ShedLockJobs shedLock) {
    this.work = new JobWork(database);
    this.shedLock = shedLock;
  }

  private void run() {
    work.run(CurrentGrant.run().name(), CurrentGrant.run().dueTime());
  }

  @Scheduled(cron = "-")
  @RunOnce
  public void report() {
    System.out.println("trial: called directly");
  }

  // METHODS
}
