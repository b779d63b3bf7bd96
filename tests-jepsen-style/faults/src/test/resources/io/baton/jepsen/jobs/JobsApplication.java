package trial;

import com.zaxxer.hikari.HikariDataSource;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

/** A Spring Boot application, whose faults Baton's and ShedLock's jobs share. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableScheduling
public class JobsApplication {
  public static void main(String[] args) {
    SpringApplication.run(JobsApplication.class, args);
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
