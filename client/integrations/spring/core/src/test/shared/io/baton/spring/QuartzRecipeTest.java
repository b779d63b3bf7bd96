package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.job.Job;
import io.baton.agent.job.JobTask;
import io.baton.agent.job.Jobs;
import io.baton.agent.job.RunResult;
import io.baton.agent.job.Schedule;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.Optional;
import java.util.TimeZone;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quartz.CronScheduleBuilder;
import org.quartz.CronTrigger;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.JobExecutionException;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;
import org.quartz.listeners.JobListenerSupport;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.quartz.QuartzJobBean;
import org.springframework.scheduling.quartz.SchedulerFactoryBean;
import org.springframework.scheduling.quartz.SpringBeanJobFactory;

/** Runs the Quartz recipe of the manual, with an in-memory Quartz scheduler on each instance. */
@Tag(Tier.SOAK)
@Tag(Area.FRAMEWORKS)
final class QuartzRecipeTest {
  private final Diary diary = new Diary();

  @SuppressWarnings("JavaUtilDate")
  public static class InvoiceJob extends QuartzJobBean {
    static final Job JOB = Job.named("invoices");

    @Autowired Jobs jobs;
    @Autowired JobTask invoices;

    static Trigger trigger(JobDetail detail, String cron) {
      return TriggerBuilder.newTrigger()
          .forJob(detail)
          .startAt(Date.from(Instant.now().minus(JOB.maxLateness())))
          .withSchedule(
              CronScheduleBuilder.cronSchedule(cron)
                  .inTimeZone(TimeZone.getTimeZone("UTC"))
                  .withMisfireHandlingInstructionIgnoreMisfires())
          .build();
    }

    @Override
    protected void executeInternal(JobExecutionContext context) throws JobExecutionException {
      CronTrigger trigger = (CronTrigger) context.getTrigger();
      Schedule schedule =
          Schedule.of(
              trigger.getCronExpression(),
              after ->
                  Optional.ofNullable(trigger.getFireTimeAfter(Date.from(after)))
                      .map(Date::toInstant));
      Instant due = context.getScheduledFireTime().toInstant();
      try {
        RunResult result = jobs.runOnce(JOB, schedule, due, invoices);
        if (result.failure().isPresent()) {
          throw new JobExecutionException(result.failure().get());
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private Consumer<GenericApplicationContext> quartz(String member, String cron) {
    return beans -> {
      JobDetail detail = JobBuilder.newJob(InvoiceJob.class).storeDurably().build();
      SpringBeanJobFactory jobFactory = new SpringBeanJobFactory();
      jobFactory.setApplicationContext(beans);
      SchedulerFactoryBean quartz = new SchedulerFactoryBean();
      quartz.setJobFactory(jobFactory);
      quartz.setJobDetails(detail);
      quartz.setTriggers(InvoiceJob.trigger(detail, cron));
      quartz.setGlobalJobListeners(
          new JobListenerSupport() {
            @Override
            public String getName() {
              return "diary";
            }

            @Override
            public void jobWasExecuted(JobExecutionContext context, JobExecutionException failure) {
              diary.add(member + (failure == null ? " fired" : " failed"));
            }
          });
      beans.registerBean("quartzScheduler", SchedulerFactoryBean.class, () -> quartz);
      beans.registerBean(JobTask.class, () -> run -> diary.add(member + " ran"));
    };
  }

  @Test
  void aMissedDailyJobIsMadeUpOnceAndAHandoverDoesNotRepeatIt() {
    var due = Instant.now().minus(Duration.ofMinutes(5)).atZone(ZoneOffset.UTC);
    String cron = "0 " + due.getMinute() + " " + due.getHour() + " * * ?";
    try (Instances instances = new Instances()) {
      ConfigurableApplicationContext a = instances.start("a", quartz("a", cron));
      diary.awaitLine("a fired");
      instances.start("b", quartz("b", cron));

      a.close();
      instances.cluster.awaitActive(Instances.GROUP, "b");
      diary.awaitLine("b fired");
    }

    assertThat(diary.lines()).containsExactly("a ran", "a fired", "b fired");
  }
}
