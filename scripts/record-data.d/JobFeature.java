import io.baton.agent.Agent;
import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Runs a job with a schedule and a job that fails, and a third job once per step. */
final class JobFeature implements Feature {
  private Agent agent;

  @Override
  public void join(Members members) throws Exception {
    agent = members.member("tasks", "runner").listener(new Members.NoWork()).start();
    Members.await("runner to be active", () -> !agent.group().leases().isEmpty());
    Job daily = Job.named("billing").maxLateness(Duration.ofDays(1));
    Instant today = Instant.now().truncatedTo(ChronoUnit.DAYS);
    agent.group().jobs().runOnce(daily, Schedule.fixedRate(Duration.ofDays(1)), today, run -> {});
    agent.group().jobs().runOnce(Job.named("cleanup"), Instant.now(), run -> fail());
  }

  @Override
  public void step(int number) throws Exception {
    agent.group().jobs().runOnce(Job.named("import"), Instant.now(), run -> {});
  }

  private static void fail() throws IOException {
    throw new IOException("the archive is full");
  }
}
