package io.baton.example.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.JsonPath;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.context.WebApplicationContext;

/** Tests the business logic in local mode, in which the instance is always active. */
@SpringBootTest(properties = {"baton.local=true", "billing.interval=100ms"})
class LocalModeTest {
  @Autowired WebApplicationContext context;
  @Autowired AccountRepository accounts;
  @Autowired Ledger ledger;

  @Test
  void theJobChargesANewAccount() throws Exception {
    MockMvcTester web = MockMvcTester.from(context);

    var created = web.post().uri("/accounts?monthlyFeeCents=900").exchange();
    String id = JsonPath.read(created.getResponse().getContentAsString(), "$.id");

    await()
        .untilAsserted(() ->
            assertThat(web.get().uri("/accounts/{id}", id))
                .bodyJson()
                .extractingPath("$.balanceCents")
                .isEqualTo(-900));
  }

  @Test
  void aReportCanBeWrittenOnRequest() {
    assertThat(MockMvcTester.from(context).post().uri("/reports"))
        .hasStatus(201)
        .bodyJson()
        .hasPath("$.reportedFor");
  }

  @Test
  void aRedeliveredPaymentIsBookedOnce() {
    accounts.save(new Account("alice", 900, LocalDate.of(9999, 1, 1)));

    ledger.book(Payment.parse("payment-1,alice,500"));
    ledger.book(Payment.parse("payment-1,alice,500"));
    ledger.book(Payment.parse("payment-2,alice,30"));

    assertThat(accounts.findById("alice").orElseThrow().getBalanceCents()).isEqualTo(530);
  }
}
