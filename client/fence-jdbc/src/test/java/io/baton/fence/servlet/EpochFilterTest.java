package io.baton.fence.servlet;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.fence.EpochGate;
import io.baton.fence.EpochHeader;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EpochFilterTest {
  private final EpochFilter filter = new EpochFilter(EpochGate.inMemory("scheduler"));
  private final List<String> responses = new ArrayList<>();

  @Test
  void theNewestEpochIsServed() throws Exception {
    sendRequest(EpochHeader.of("scheduler", 17));
    sendRequest("other=99, scheduler=23");

    assertThat(responses).containsExactly("served", "served");
  }

  @Test
  void rejectsSupersededMalformedAndMissingEpochsWithAReason() throws Exception {
    sendRequest(EpochHeader.of("scheduler", 23));
    responses.clear();

    sendRequest(EpochHeader.of("scheduler", 17));
    sendRequest("scheduler=soon");
    sendRequest("scheduler=-1");
    sendRequest("other=23");
    sendRequest();

    assertThat(responses)
        .containsExactly(
            "412 epoch 17 of scheduler was superseded by epoch 23",
            "400 Baton-Epoch: 'soon' is not a valid epoch",
            "400 Baton-Epoch: '-1' is not a valid epoch",
            "428 the Baton-Epoch header must contain the epoch of scheduler",
            "428 the Baton-Epoch header must contain the epoch of scheduler");
  }

  @Test
  void anImpossibleEpochInAHeaderDoesNotLockOutLaterActives() throws Exception {
    sendRequest(EpochHeader.of("scheduler", Long.MAX_VALUE));
    sendRequest(EpochHeader.of("scheduler", 23));

    assertThat(responses)
        .containsExactly(
            "412 epoch " + Long.MAX_VALUE + " of scheduler is higher than any cluster can grant",
            "served");
  }

  private void sendRequest(String... headers) throws Exception {
    filter.doFilter(
        fake(
            HttpServletRequest.class,
            (proxy, method, arguments) -> Collections.enumeration(List.of(headers))),
        fake(
            HttpServletResponse.class,
            (proxy, method, arguments) -> {
              responses.add(arguments[0] + " " + arguments[1]);
              return null;
            }),
        (request, response) -> responses.add("served"));
  }

  private static <T> T fake(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
