package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.state.TestCommands;
import io.baton.proto.v1.ReportCrashRequest;
import io.baton.proto.v1.ReportCrashResponse;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.grpc.ManagedChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests crash reports without TLS or credentials, at a port that otherwise requires both. */
@Tag(Tier.SLOW)
final class CrashReportsTest extends SecuredApiFixture {
  /** The id for the secret "abc", as session.proto defines it. */
  private static final String AGENT = "w-ba7816bf8f01cfea414140de5dae2223";

  private static final ReportCrashResponse IGNORED = ReportCrashResponse.getDefaultInstance();

  private final ManagedChannel plaintext = channel(Credentials.NONE);

  CrashReportsTest(@TempDir Path directory) throws Exception {
    super(directory);
  }

  private ReportCrashResponse report(String secret) {
    return SessionServiceGrpc.newBlockingStub(plaintext)
        .reportCrash(ReportCrashRequest.newBuilder().setSecret(secret).build());
  }

  @Test
  void onlyTheSecretOfASessionReachesTheLog() {
    apply(TestCommands.openSession(AGENT));
    assertThat(report("abd")).isEqualTo(IGNORED);
    assertThat(report(AGENT)).isEqualTo(IGNORED);
    for (String invalid : List.of("", "x".repeat(121))) {
      assertThatThrownBy(() -> report(invalid)).hasMessageContaining("1 to 120 characters");
    }
    assertThat(api.submitted).isEmpty();

    api.injectedFailure = new RequestFailure.NotLeader(LeaderHint.NONE);
    assertThat(report("abd")).isEqualTo(IGNORED);
    assertThat(report("abc").getRetry()).isTrue();

    api.injectedFailure = null;
    assertThat(report("abc").getAccepted()).isTrue();
    assertThat(api.state.sessions()).isEmpty();
    assertThat(report("abc")).isEqualTo(IGNORED);
  }

  @Test
  void reportsCannotFillTheCoreQueue() {
    List<Runnable> queued = new ArrayList<>();
    CrashReports reports = new CrashReports(api, new UnboundedCore(queued::add));
    ReportCrashRequest request = ReportCrashRequest.newBuilder().setSecret("abc").build();
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i <= CrashReports.MAX_QUEUED; i++) {
        reports.report(request, new ReceivedMessages<>());
      }
      assertThat(queued).hasSize(CrashReports.MAX_QUEUED);
      queued.forEach(Runnable::run);
      queued.clear();
    }
  }
}
