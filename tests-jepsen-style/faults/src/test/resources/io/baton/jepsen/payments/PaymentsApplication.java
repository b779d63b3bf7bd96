package trial;

import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import io.baton.spring.OnlyWhileActive;
import io.baton.spring.RunOnce;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A JPA service that pays each order under a role, a job or a lock. It has no constraint, version
 * or row lock of its own, so only Baton keeps it from paying an order twice.
 */
@SpringBootApplication(proxyBeanMethods = false)
@EnableScheduling
public class PaymentsApplication {
  public static void main(String[] args) {
    SpringApplication.run(PaymentsApplication.class, args);
    System.out.println("trial: started");
  }

  /** Has a thread for each way to pay. */
  @Bean
  ThreadPoolTaskScheduler taskScheduler() {
    ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
    scheduler.setPoolSize(4);
    return scheduler;
  }

  @Entity(name = "PurchaseOrder")
  @Table(name = "purchase_order")
  public static class PurchaseOrder {
    @Id long id;
    String way;
  }

  @Entity(name = "Payment")
  @Table(name = "payment")
  public static class Payment {
    @Id String id;
    long orderId;
    String payer;
  }

  @Component
  public static class Tasks {
    private final Ledger ledger;
    private final Locks locks;

    Tasks(Ledger ledger, Locks locks) {
      this.ledger = ledger;
      this.locks = locks;
    }

    @Scheduled(fixedDelay = 200)
    @OnlyWhileActive
    public void underTheRole() {
      ledger.payUnpaid("ROLE");
    }

    @Scheduled(cron = "* * * * * *", zone = "UTC")
    @RunOnce(name = "payments")
    @Transactional
    public void asAJob() {
      ledger.payUnpaid("JOB");
    }

    @Scheduled(fixedDelay = 200)
    public void underALock() {
      Lock lock = locks.lock("awaited");
      lock.lock();
      try {
        ledger.payUnpaid("LOCK");
      } finally {
        lock.unlock();
      }
    }

    @Scheduled(fixedDelay = 200)
    public void underASupervisedLock() throws Exception {
      Optional<HeldLock> lock = locks.tryLock("tried");
      if (lock.isPresent()) {
        try (HeldLock held = lock.get()) {
          held.supervise(() -> ledger.payUnpaid("SUPERVISED_LOCK"));
        }
      }
    }
  }

  @Component
  public static class Ledger {
    private static final String PAYER = Path.of("").toAbsolutePath().getFileName().toString();

    @PersistenceContext private EntityManager entities;

    /** Returns the number of orders that it has paid. */
    @Transactional
    public int payUnpaid(String way) {
      List<Long> unpaid =
          entities
              .createQuery(
                  "SELECT o.id FROM PurchaseOrder o LEFT JOIN Payment p ON p.orderId = o.id"
                      + " WHERE o.way = :way AND p.id IS NULL",
                  Long.class)
              .setParameter("way", way)
              .getResultList();
      if (unpaid.isEmpty()) {
        return 0;
      }
      reportOutcome(way);
      think(way);
      for (long order : unpaid) {
        Payment payment = new Payment();
        payment.id = UUID.randomUUID().toString();
        payment.orderId = order;
        payment.payer = PAYER;
        entities.persist(payment);
      }
      return unpaid.size();
    }

    private static void reportOutcome(String way) {
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
              System.out.println(
                  "trial: " + way + (status == STATUS_COMMITTED ? " committed" : " failed"));
            }
          });
    }

    /**
     * Takes a moment, and for as long as the test asks. Like a read from a socket, it is not ended
     * by an interrupt.
     */
    private static void think(String way) {
      boolean interrupted = sleep(150);
      Path hold = Path.of("hold-" + way);
      if (Files.exists(hold)) {
        try {
          Files.writeString(Path.of("holding-" + way), "");
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        while (Files.exists(hold)) {
          interrupted |= sleep(10);
        }
      }
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }

    /** Returns whether the sleep was interrupted. */
    private static boolean sleep(long millis) {
      try {
        Thread.sleep(millis);
        return false;
      } catch (InterruptedException e) {
        return true;
      }
    }
  }
}
