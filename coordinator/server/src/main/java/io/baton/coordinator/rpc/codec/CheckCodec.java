package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.state.spec.CheckTarget;
import io.baton.coordinator.state.spec.GroupCheck;
import io.baton.files.internal.HttpCheckCodec;
import io.baton.files.internal.HttpOptions;
import io.baton.files.internal.UrlPasswords;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.CheckList;
import io.baton.proto.v1.CommandCheck;
import io.baton.proto.v1.DiskCheck;
import io.baton.proto.v1.GrpcCheck;
import io.baton.proto.v1.TcpCheck;
import java.util.List;
import java.util.Locale;

/** Converts the health checks of a group spec between their protobuf and internal forms. */
final class CheckCodec {
  private static final String FIELD = "spec.checks.";

  private CheckCodec() {}

  /** Encodes the checks for the members that run them. */
  static List<Check> encode(List<GroupCheck> checks) {
    return checks.stream().map(CheckCodec::encodeForMember).toList();
  }

  private static Check encodeForMember(GroupCheck check) {
    Check wire = encode(check, check.target());
    return check.hasHttpOptions()
        ? wire.toBuilder().clearHttp().setHttpWithOptions(wire.getHttp()).build()
        : wire;
  }

  /** Encodes the checks for everyone else, without the passwords that 0.6.0 has stored. */
  static List<Check> encodeMasked(List<GroupCheck> checks) {
    return checks.stream()
        .map(check -> encode(check, check.target().stream().map(UrlPasswords::mask).toList()))
        .toList();
  }

  private static Check encode(GroupCheck check, List<String> target) {
    Check.Builder wire =
        Check.newBuilder()
            .setName(check.name())
            .setIntervalMillis(check.intervalMillis())
            .setTimeoutMillis(check.timeoutMillis())
            .setRise(check.rise())
            .setFall(check.fall());
    switch (check.kind()) {
      case HTTP -> wire.setHttp(HttpCheckCodec.encode(target));
      case TCP -> wire.setTcp(TcpCheck.newBuilder().setAddress(target.get(0)));
      case GRPC ->
          wire.setGrpc(
              GrpcCheck.newBuilder()
                  .setAddress(target.get(0))
                  .setService(target.size() < 2 ? "" : target.get(1)));
      case DISK ->
          wire.setDisk(
              DiskCheck.newBuilder().setPath(target.get(0)).setMinFreeBytes(check.minFreeBytes()));
      case COMMAND -> wire.setCommand(CommandCheck.newBuilder().addAllArgv(target));
    }
    return wire.build();
  }

  /** Decodes the checks. An interval, timeout, rise or fall of 0 takes its default value. */
  static List<GroupCheck> decode(CheckList checks) {
    return checks.getChecksList().stream().map(CheckCodec::decode).toList();
  }

  private static GroupCheck decode(Check check) {
    String path = FIELD + check.getName() + ".";
    requireNoPassword(path, check);
    long interval = FieldValidation.number(path + "interval_millis", check.getIntervalMillis());
    long timeout = FieldValidation.number(path + "timeout_millis", check.getTimeoutMillis());
    int rise = FieldValidation.number(path + "rise", check.getRise());
    int fall = FieldValidation.number(path + "fall", check.getFall());
    return new GroupCheck(
        check.getName(),
        kind(path, check),
        target(check),
        FieldValidation.number(path + "min_free_bytes", check.getDisk().getMinFreeBytes()),
        interval == 0 ? GroupCheck.DEFAULT_INTERVAL_MILLIS : interval,
        timeout == 0 ? GroupCheck.DEFAULT_TIMEOUT_MILLIS : timeout,
        rise == 0 ? GroupCheck.DEFAULT_RISE : rise,
        fall == 0 ? GroupCheck.DEFAULT_FALL : fall);
  }

  /**
   * Refuses a password here, because the state machine decides only after the request is in the
   * Raft log, and quotes an invalid target.
   */
  private static void requireNoPassword(String path, Check check) {
    List<String> target = target(check);
    boolean hasUser =
        switch (check.getKindCase()) {
          case HTTP, TCP, GRPC ->
              target.getFirst().contains("@") && !CheckTarget.isUrl(target.getFirst());
          case DISK, COMMAND, KIND_NOT_SET -> false;
        };
    boolean inRequest =
        check.hasHttp()
            && (HttpOptions.in(target).hasSecret()
                || UrlPasswords.existIn("?" + check.getHttp().getBody()));
    if (hasUser || inRequest || target.stream().anyMatch(UrlPasswords::existIn)) {
      throw InvalidRequestException.field(
          path + check.getKindCase().name().toLowerCase(Locale.ROOT),
          "must not have a user, a password or a token in "
              + (inRequest ? "a header or the body" : "a URL")
              + ", because the cluster would store it; "
              + (check.hasCommand()
                  ? "let the command read it from a variable of the member"
                  : "for an http check, set BATON_CHECK_AUTHORIZATION on the members"));
    }
  }

  private static GroupCheck.Kind kind(String path, Check check) {
    return switch (check.getKindCase()) {
      case HTTP -> GroupCheck.Kind.HTTP;
      case TCP -> GroupCheck.Kind.TCP;
      case GRPC -> GroupCheck.Kind.GRPC;
      case DISK -> GroupCheck.Kind.DISK;
      case COMMAND -> GroupCheck.Kind.COMMAND;
      case KIND_NOT_SET -> throw InvalidRequestException.field(path + "kind", "is missing");
    };
  }

  private static List<String> target(Check check) {
    return switch (check.getKindCase()) {
      case HTTP -> HttpCheckCodec.target(check.getHttp());
      case TCP -> List.of(check.getTcp().getAddress());
      case GRPC -> grpc(check.getGrpc());
      case DISK -> List.of(check.getDisk().getPath());
      case COMMAND -> check.getCommand().getArgvList();
      case KIND_NOT_SET -> List.of();
    };
  }

  private static List<String> grpc(GrpcCheck check) {
    return check.getService().isEmpty()
        ? List.of(check.getAddress())
        : List.of(check.getAddress(), check.getService());
  }
}
