package io.baton.operator.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.operator.ExitCode;
import io.baton.operator.OperatorException;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.ChangeAccessResponse;
import io.baton.proto.v1.TokenChange;
import io.baton.tls.PrivateFile;
import io.baton.tls.Tokens;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Issues a token in steps, so that the stored token is valid whichever step fails. It registers the
 * new token while the old ones stay valid for at least the default time, stores the new token, and
 * only then shortens the time of the old ones.
 *
 * @param change sends a request to the cluster
 * @param keepOld the longest time for which the account's earlier tokens stay valid
 */
public record TokenIssuer(
    Function<ChangeAccessRequest, ChangeAccessResponse> change,
    Actor actor,
    String account,
    Duration keepOld) {
  public TokenIssuer {
    if (keepOld.isNegative()) {
      throw CommandFailure.usage("the time to keep old tokens must not be negative");
    }
  }

  /** Issues a token, and passes it to {@code store} once the cluster accepts it. */
  public ChangeAccessResponse issue(Consumer<String> store) {
    String token = Tokens.create();
    ChangeAccessResponse registered = register(token);
    store.accept(token);
    return shorten(registered);
  }

  /** Issues a token into a file. The cluster is not changed unless a file can be created there. */
  public ChangeAccessResponse issue(Path file) {
    String token = Tokens.create();
    ChangeAccessResponse.Builder registered = ChangeAccessResponse.newBuilder();
    try {
      PrivateFile.write(
          file,
          out -> {
            out.write((token + "\n").getBytes(UTF_8));
            registered.mergeFrom(register(token));
          });
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "cannot write "
              + file
              + ": "
              + e
              + (registered.getRevision() == 0 ? "" : "; " + repeatAdvice()));
    }
    return shorten(registered.build());
  }

  /** Returns the one request that has the same effect as all steps together. */
  public ChangeAccessRequest request(String tokenHash) {
    return request(tokenHash, keepOld);
  }

  private ChangeAccessRequest request(String tokenHash, Duration keep) {
    return ChangeAccessRequest.newBuilder()
        .setActor(actor)
        .setToken(
            TokenChange.newBuilder()
                .setName(account)
                .setTokenHash(tokenHash)
                .setKeepOldMillis(keep.toMillis()))
        .build();
  }

  private ChangeAccessResponse register(String token) {
    try {
      return change.apply(request(Tokens.hash(token), firstKeepOld()));
    } catch (OperatorException failure) {
      throw failure.code() == ExitCode.OUTCOME_OPEN
          ? new CommandFailure(
              failure.code(),
              "the cluster did not confirm the new token of "
                  + account
                  + ", so it was not stored; "
                  + repeatAdvice())
          : failure;
    }
  }

  private ChangeAccessResponse shorten(ChangeAccessResponse registered) {
    if (keepOld.equals(firstKeepOld()) || registered.getOldTokensCount() == 0) {
      return registered;
    }
    try {
      return change.apply(request(""));
    } catch (OperatorException failure) {
      throw new CommandFailure(
          failure.code(),
          "the new token is stored and valid, but the old ones may stay valid for "
              + TimeFormats.setting(firstKeepOld().toMillis())
              + "; to end them, run: baton access token "
              + account
              + " --end-old ("
              + failure.getMessage()
              + ")");
    }
  }

  private Duration firstKeepOld() {
    return keepOld.compareTo(Tokens.DEFAULT_KEEP_OLD) > 0 ? keepOld : Tokens.DEFAULT_KEEP_OLD;
  }

  private String repeatAdvice() {
    return "the previous token still works, but may end in "
        + TimeFormats.setting(firstKeepOld().toMillis())
        + ", so issue a token again";
  }
}
