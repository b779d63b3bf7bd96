package io.baton.agent.internal.base;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.ReportableException;
import java.sql.SQLException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class FailureTextTest {
  private static final String SECRET = "password=hunter2";

  @Test
  void anExceptionIsReducedToItsClassesAndFrames() {
    Exception failure = new IllegalStateException(SECRET, new SQLException(SECRET));
    failure.setStackTrace(
        new StackTraceElement[] {
          new StackTraceElement("com.shop.Orders", "open", null, 7),
          new StackTraceElement("com.shop.Service", "onActive", null, 12)
        });

    assertThat(FailureText.of(new CompletionException(failure)))
        .isEqualTo(
            "java.lang.IllegalStateException at Orders.open:7 < Service.onActive:12,"
                + " caused by java.sql.SQLException (see the member's log)");
    assertThat(FailureText.omitsDetails(failure)).isTrue();
  }

  @Test
  void aReportableMessageIsKeptWithoutThoseAroundIt() {
    Exception reportable = new ReportableException("no disk", new SQLException(SECRET));

    assertThat(FailureText.of(new RuntimeException(SECRET, reportable)))
        .isEqualTo("no disk (see the member's log)");
    assertThat(FailureText.of(new ReportableException("no disk"))).isEqualTo("no disk");
  }

  @Test
  void anExceptionThatIsItsOwnCauseOrThrowsIsStillNamed() {
    Exception first = new Exception(SECRET);
    first.initCause(new Exception(SECRET, first));
    Exception hostile =
        new Exception(SECRET) {
          @Override
          public StackTraceElement[] getStackTrace() {
            throw new IllegalStateException(SECRET);
          }
        };

    assertThat(FailureText.of(first)).startsWith("java.lang.Exception").doesNotContain(SECRET);
    assertThat(FailureText.of(hostile)).isEqualTo(hostile.getClass().getName());
  }
}
