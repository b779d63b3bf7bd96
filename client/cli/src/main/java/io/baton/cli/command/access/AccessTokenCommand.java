package io.baton.cli.command.access;

import io.baton.cli.command.FileArgument;
import io.baton.cli.text.AccessText;
import io.baton.files.Quantities;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.TokenIssuer;
import io.baton.proto.v1.ChangeAccessResponse;
import io.baton.tls.Tokens;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Issues a token for an account, or ends its old tokens. Only the token's hash is sent. */
@Command(
    name = "token",
    description = {
      "Issue a new token for an account, without changing its permissions.",
      "Running clients switch to the new token when their token file is replaced."
    })
public final class AccessTokenCommand extends AccessChangeCommand {
  @Parameters(paramLabel = "NAME", description = "Account name.")
  String name = "";

  @Option(
      names = "--out",
      paramLabel = "FILE",
      converter = FileArgument.class,
      description = "Write the new token to this file, or to standard output for -.")
  @Nullable Path out;

  @Option(
      names = "--keep-old",
      paramLabel = "DURATION",
      converter = KeepOldConverter.class,
      description =
          "Longest time for which the account's earlier tokens stay valid. Use 0s if a token has"
              + " leaked. Default: 24h.")
  @Nullable Duration keepOld;

  @Option(
      names = "--end-old",
      description = "End all tokens of the account except the newest, instead of issuing one.")
  boolean endOld;

  /** Parses a duration that may be zero, unlike those of other options. */
  public static final class KeepOldConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      try {
        return Quantities.longDuration(text);
      } catch (IllegalArgumentException invalid) {
        throw new TypeConversionException(String.valueOf(invalid.getMessage()));
      }
    }
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    if (endOld) {
      if (out != null || keepOld != null) {
        throw CommandFailure.usage(
            "--end-old takes no other options; to issue a token and end the old ones, use --out FILE --keep-old 0s");
      }
      return execute(
          cluster,
          issuer(cluster, Duration.ZERO).request("").toBuilder(),
          "The old tokens of " + name + " have ended.");
    }
    TokenIssuer issuer = issuer(cluster, keepOld == null ? Tokens.DEFAULT_KEEP_OLD : keepOld);
    if (dryRun.isEnabled()) {
      return preview(cluster, issuer.request(Tokens.hash(Tokens.create())).toBuilder());
    }
    if (out == null) {
      throw CommandFailure.usage("specify --out FILE for a new token, or --end-old");
    }
    if (FileArgument.isStandardOutput(out)) {
      context.reserveStandardOutput("the token");
      ChangeAccessResponse response = issuer.issue(this::printToken);
      return printNotice(response, name + " has a new token." + AccessText.oldTokens(response));
    }
    ChangeAccessResponse response = issuer.issue(out);
    return printResult(
        response,
        "The new token of "
            + name
            + " was written to "
            + out
            + "; there is no other copy."
            + AccessText.oldTokens(response));
  }

  private TokenIssuer issuer(ClusterClient cluster, Duration keep) {
    return new TokenIssuer(
        context.operator(cluster).access()::change, context.actor(reason), name, keep);
  }

  private void printToken(String token) {
    context.print(token);
    if (context.streams().out().checkError()) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "--out: cannot write to standard output, and the previous token will expire; repeat the command");
    }
  }
}
