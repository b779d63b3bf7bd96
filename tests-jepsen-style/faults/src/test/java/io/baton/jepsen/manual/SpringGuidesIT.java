package io.baton.jepsen.manual;

import static io.baton.jepsen.manual.JavaProject.JAVA;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.Manual;
import io.baton.jepsen.server.Kafka;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the guides for Spring Boot with the code, YAML and commands of their pages, and requires
 * that the work happens and that {@code baton status --check} is OK.
 */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Requires({Need.POSTGRES, Need.KAFKA})
final class SpringGuidesIT extends JavaGuideTestBase {
  private static final String STARTER = "client/integrations/spring/boot-3";
  private static final String APPLICATION =
      """
      package app;
      import io.baton.spring.*;
      import java.time.*;
      import java.util.*;
      import org.springframework.beans.factory.annotation.Autowired;
      import org.springframework.context.annotation.Bean;
      import org.springframework.scheduling.annotation.*;
      import org.springframework.transaction.annotation.Transactional;
      %s
      @org.springframework.boot.autoconfigure.SpringBootApplication
      @EnableScheduling
      class Application {
        public static void main(String[] args) {
          org.springframework.boot.SpringApplication.run(Application.class, args);
        }
        %s
      }
      """;

  /** Every guide for Spring begins with this setup. */
  @BeforeEach
  void setUpTheStarter() throws IOException, InterruptedException {
    project.depend(
        STARTER,
        "baton-(spring|spring-boot-starter|fence-jdbc)|snakeyaml|jakarta.annotation-api"
            + "|micrometer-(commons|observation)"
            + "|spring-(aop|beans|boot|boot-autoconfigure|context|core|expression|jcl|tx)");
    run(Manual.commands("guides/spring.md", "Setup"));
    project.write("application.yaml", withEndpoints(block("spring", "Setup", "yaml")));
  }

  @Test
  void aPollingJobRunsOnTheActiveInstance() throws Exception {
    String work =
        """
        static class Accounts { List<String> findDueIds(LocalDate day) { return List.of("x"); } }
        static class Ledger {
          void chargeIfDue(String id, LocalDate day) { System.out.println("charged " + id); }
        }
        Accounts accounts = new Accounts();
        Ledger ledger = new Ledger();
        """;

    startTwo(
        "", work + block("spring", "Work on the active instance", "java"), "--billing.interval=1s");

    project.awaitOutput("charged x", "a", "b");
    awaitStatusOkWithTwoMembers();
    assertThat(project.output("a").contains("charged x"))
        .isNotEqualTo(project.output("b").contains("charged x"));
  }

  @Test
  void aScheduledJobRunsOnce() throws Exception {
    project.compile("ReminderJob", "package app;" + block("spring", "Scheduled jobs", "java"));

    startTwo("", "", "");

    project.awaitOutput("reminders for", "a", "b");
    awaitStatusOkWithTwoMembers();
    assertThat(run("baton jobs")).contains("reminders");
  }

  @Test
  void aFencedJobWritesToTheDatabase() throws Exception {
    String job = block("spring", "Exactly-once database effects", "java");
    String work =
        """
        @Autowired org.springframework.jdbc.core.JdbcTemplate jdbc;
        class Invoices {
          void createFor(LocalDate day) {
            jdbc.update("insert into invoices values (?)", day);
            System.out.println("invoices for " + day);
          }
        }
        Invoices invoices = new Invoices();
        """;
    database.sql("create table invoices (day date)");

    startTwo(
        "import io.baton.agent.job.JobRun;",
        work + substitute(job, "0 0 6 * * *", "*/5 * * * * *"),
        fencedDatabase());

    project.awaitOutput("invoices for", "a", "b");
    awaitStatusOkWithTwoMembers();
    assertThat(database.sql("select count(*) > 0 from invoices")).isEqualTo("t");
  }

  @Test
  void quartzRunsAJob() throws Exception {
    project.depend(STARTER, "quartz|spring-context-support|jakarta.xml.bind-api");
    String imports =
        """
        import io.baton.agent.job.*;
        import io.baton.agent.job.Job;
        import org.quartz.*;
        import org.springframework.scheduling.quartz.QuartzJobBean;
        """;
    String beans =
        """
        @Bean JobDetail detail() { return JobBuilder.newJob(InvoiceJob.class).storeDurably().build(); }
        @Bean Trigger trigger(JobDetail detail) { return InvoiceJob.trigger(detail, "0 0/10 * * * ?"); }
        @Bean JobTask invoices() { return run -> System.out.println("invoices for " + run.dueTime()); }
        """;
    String job = block("jobs", "Quartz", "java");

    startTwo(imports, beans + substitute(job, "public class", "public static class"), "");

    project.awaitOutput("invoices for", "a", "b");
    awaitStatusOkWithTwoMembers();
  }

  @Test
  void shedLockUsesBatonsLocks() throws Exception {
    project.depend(STARTER, "baton-shedlock|shedlock-(core|spring)");
    String imports =
        """
        import io.baton.agent.lock.Locks;
        import io.baton.shedlock.*;
        import net.javacrumbs.shedlock.core.LockProvider;
        import net.javacrumbs.shedlock.spring.annotation.*;
        @EnableSchedulerLock(defaultLockAtMostFor = "10m")
        """;
    String work =
        """
        @Scheduled(fixedRate = 1000) @SchedulerLock(name = "report")
        public void report() { System.out.println("report written"); }
        """;

    startTwo(imports, work + block("locks", "ShedLock", "java"), "");

    project.awaitOutput("report written", "a", "b");
    awaitStatusOkWithTwoMembers();
  }

  @Test
  void aListenerReceivesMessages() throws Exception {
    project.depend(STARTER, "spring-(kafka|messaging|retry)|kafka-clients");
    String work =
        """
        public record Payment(String id) {}
        static class Ledger { void book(Payment paid) { System.out.println("booked " + paid.id()); } }
        Ledger ledger = new Ledger();
        """;
    try (Kafka kafka = new Kafka(testbed.machine("kafka"))) {
      kafka.start();
      Map<String, Object> settings = Map.of("bootstrap.servers", kafka.address());
      try (var producer =
          new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
        producer.send(new ProducerRecord<>("payments", "payment-17")).get();
      }

      startTwo(
          "import org.springframework.kafka.annotation.KafkaListener;",
          work + block("spring", "Message listeners", "java"),
          fencedDatabase()
              + " --spring.kafka.consumer.auto-offset-reset=earliest"
              + " --spring.kafka.bootstrap-servers="
              + kafka.address());

      project.awaitOutput("booked payment-17", "a", "b");
      awaitStatusOkWithTwoMembers();
    }
  }

  /** Adds the libraries for a database, and returns the application's arguments. */
  private String fencedDatabase() throws IOException {
    project.depend(STARTER, "spring-jdbc|HikariCP|postgresql");
    return "--baton.fence.enabled=true --spring.datasource.url='" + database.url() + "'";
  }

  private void startTwo(String imports, String members, String arguments) throws IOException {
    project.compile("Application", APPLICATION.formatted(imports, members));
    // The variable would override the endpoints in the guide's YAML.
    String command = "env -u BATON_ENDPOINTS " + JAVA + "app.Application " + arguments;
    project.start("a", command);
    project.start("b", command);
  }
}
