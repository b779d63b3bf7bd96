package trial;

import com.zaxxer.hikari.HikariDataSource;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/** A Spring Boot application, whose faults Baton's and ShedLock's jobs share. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableScheduling
@EnableTransactionManagement(proxyTargetClass = true)
public class JobsApplication {
  /** Whether the application is still starting, and so cannot do any work. */
  static volatile boolean warmingUp;

  public static void main(String[] args) {
    SpringApplication.run(JobsApplication.class, args);
    System.out.println("trial: ready");
  }

  /** A slow start: the jobs are already scheduled, but the application is not ready. */
  @Bean
  ApplicationRunner warmUp(@Value("${trial.warm-up-seconds:0}") int seconds) {
    warmingUp = seconds > 0;
    return arguments -> {
      Thread.sleep(1_000L * seconds);
      warmingUp = false;
    };
  }

  /** Calls a job's method, as a "run now" button would. */
  @Bean
  @ConditionalOnProperty("trial.direct-call")
  ApplicationRunner directCall(ScheduledJobs jobs) {
    return arguments -> jobs.report();
  }

  @Bean
  PlatformTransactionManager transactionManager(DataSource database) {
    return new DataSourceTransactionManager(database);
  }

  /** The starter fences this pool. The other pools are not beans, and so are not fenced. */
  @Bean
  DataSource dataSource() {
    return newPool();
  }

  static DataSource newPool() {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl("jdbc:" + System.getenv("TRIAL_DATABASE"));
    pool.setMinimumIdle(1);
    pool.setMaximumPoolSize(30);
    return pool;
  }
}
