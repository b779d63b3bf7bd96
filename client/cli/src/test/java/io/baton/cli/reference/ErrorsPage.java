package io.baton.cli.reference;

import static io.baton.cli.reference.Markdown.code;

import io.baton.coordinator.Main;
import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CallFailure;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Endpoint;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import java.util.Arrays;
import java.util.List;

/** Generates {@code errors.md} from the exit codes and the error codes. */
final class ErrorsPage {
  private static final String INTRODUCTION =
      """
      This page lists the exit codes and gRPC error codes that scripts and clients can rely on.
      [Problems](problems.md) have codes of their own. For
      symptoms and fixes, see [troubleshooting](../operations/troubleshooting.md).
      """;

  private static final String CLI =
      """
      The names are the constants of `ExitCode` in the Java admin client. A subcommand that SIGTERM interrupts exits with 143.
      The [CLI reference](cli.md) notes where a subcommand differs.
      """;

  private static final String GRPC =
      """
      If a coordinator rejects a call, it sends an [ErrorDetail](../../proto/src/main/protobuf/baton/v1/types.proto) in the trailer
      `baton-error-bin`. The API adds the prefix `ERROR_CODE_` to the names below. The column "Retry" shows whether
      Baton's admin client retries the call automatically, and "Exit code" shows the CLI's exit code if it gives up.
      """;

  private ErrorsPage() {}

  static String render() {
    Markdown page =
        Markdown.page(
            "Errors and exit codes",
            INTRODUCTION,
            "`ExitCode`, `types.proto` and the coordinator's main class");
    cliExitCodes(page);
    serverExitCodes(page);
    grpcErrorCodes(page);
    return page.toString();
  }

  private static void cliExitCodes(Markdown page) {
    JavaSource source = JavaSource.parse(Repository.source("client/operator", ExitCode.class));
    page.heading(2, "CLI exit codes")
        .paragraph(CLI)
        .table(
            List.of("Code", "Name", "Meaning"),
            Arrays.stream(ExitCode.values())
                .map(exit ->
                    List.of(
                        Integer.toString(exit.number()), code(exit.name()), source.summary(exit)))
                .toList());
  }

  private static void serverExitCodes(Markdown page) {
    String main =
        JavaSource.parse(Repository.source("coordinator/server", Main.class))
            .summary(Main.class.getSimpleName());
    page.heading(2, "Server exit codes")
        .paragraph(main.replaceFirst("^The entry point [^.]*\\.", ""))
        .paragraph("After a graceful shutdown on SIGTERM or SIGINT, `baton server` exits with 0.");
  }

  private static void grpcErrorCodes(Markdown page) {
    page.heading(2, "gRPC error codes")
        .paragraph(GRPC)
        .table(
            List.of("Error code", "gRPC status", "Retry", "Exit code", "Meaning"),
            ProtoParser.parse(ProtoParser.API.resolve("types.proto")).stream()
                .filter(element -> element.declaration().equals("enum ErrorCode"))
                .flatMap(type -> type.children().stream())
                .filter(value -> value.declaration().matches("\\w+ = [1-9]\\d*"))
                .map(ErrorsPage::errorCode)
                .toList());
  }

  /** Passes the error through the server's mapping and the client's classification. */
  private static List<String> errorCode(ProtoElement value) {
    ErrorCode error = ErrorCode.valueOf(value.declaration().split(" ", 2)[0]);
    CallFailure failure =
        CallFailure.of(
            Endpoint.parse("localhost:7000"),
            GrpcErrors.of(ErrorDetail.newBuilder().setCode(error).build()),
            /* sent= */ true);
    CommandFailure reported = (CommandFailure) Internals.call(failure, "toFailure");
    String status = failure.status().name();
    return List.of(
        code(error.name().replace("ERROR_CODE_", "")),
        code(status),
        retry(failure),
        Integer.toString(reported.code().number()),
        value.comment().replace(" gRPC status: " + status + ".", ""));
  }

  private static String retry(CallFailure failure) {
    if ((Boolean) Internals.call(failure, "wasNotExecuted")) {
      return "yes";
    }
    return (Boolean) Internals.call(failure, "isOutcomeUnknown")
        ? "with the same request id"
        : "no";
  }
}
