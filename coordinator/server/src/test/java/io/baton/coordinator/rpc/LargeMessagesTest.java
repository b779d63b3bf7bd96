package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.spec.TestSpecs;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListGroupsResponse;
import io.baton.proto.v1.Page;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Tests requests that cannot be parsed, and reads whose responses would be very large. */
final class LargeMessagesTest extends AdminTest {
  private static final int LARGE_GROUPS = 80;

  @Test
  void aRequestThatIsTooLargeOnceDecompressedSaysSo() {
    HelloRequest large =
        HelloRequest.newBuilder().setUnknownFields(unknownField(99, 300_000)).build();

    Failure failure = failure(() -> admin.withCompression("gzip").hello(large));

    assertThat(failure.detail().getCode()).isEqualTo(ErrorCode.ERROR_CODE_LIMIT);
    assertThat(failure.description()).contains("Decompressed", "262144");
  }

  @Test
  void aMessageThatIsNestedTooDeeplySaysSo() {
    UnknownFieldSet nested = UnknownFieldSet.getDefaultInstance();
    for (int i = 0; i < 200; i++) {
      var field = UnknownFieldSet.Field.newBuilder().addGroup(nested).build();
      nested = UnknownFieldSet.newBuilder().addField(99, field).build();
    }
    HelloRequest request = HelloRequest.newBuilder().setUnknownFields(nested).build();
    ReceivedMessages<CoordinatorMessage> stream = new ReceivedMessages<>();

    sessions.session(stream).onNext(AgentMessage.newBuilder().setUnknownFields(nested).build());

    assertThat(stream.failure().status()).isEqualTo(Status.Code.INVALID_ARGUMENT);
    assertThat(failure(() -> admin.hello(request)).description()).contains("levels of nesting");
  }

  @Test
  void aPageOfLargeGroupsIsCutShort() {
    createLargeGroups();

    ListGroupsResponse first = admin.listGroups(ListGroupsRequest.getDefaultInstance());
    Page next = Page.newBuilder().setToken(first.getNext()).build();
    ListGroupsResponse rest =
        admin.listGroups(ListGroupsRequest.newBuilder().setPage(next).build());

    assertThat(first.getGroupsCount() + rest.getGroupsCount()).isEqualTo(LARGE_GROUPS);
    assertThat(rest.getNext()).isEmpty();
  }

  @Test
  void aStatusThatWouldBeTooLargeNamesTheAlternative() {
    createLargeGroups();

    assertThat(failure(() -> admin.getStatus(GetStatusRequest.getDefaultInstance())).description())
        .contains("without_groups");
  }

  private void createLargeGroups() {
    String fields = unknownField(99, 60_000).toByteString().toString(StandardCharsets.ISO_8859_1);
    var spec =
        TestSpecs.withUnknownFields(io.baton.coordinator.state.spec.GroupSpec.DEFAULT, fields);
    for (int i = 0; i < LARGE_GROUPS; i++) {
      api.apply(CommandRequest.of(new GroupCommand.CreateGroup("g" + i, spec)));
    }
  }
}
