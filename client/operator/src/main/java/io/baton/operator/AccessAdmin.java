package io.baton.operator;

import io.baton.operator.internal.TokenIssuer;
import io.baton.proto.v1.Account;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.ChangeAccessResponse;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.GetAccessResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Manages accounts and role-based access control. Obtain an instance from {@link Operator#access}.
 *
 * <p>Changes require an authenticated client, and otherwise fail with {@link
 * ExitCode#PRECONDITION}. While access control is enforced, every call requires the admin role, and
 * otherwise fails with {@link ExitCode#PERMISSION}. Calls block and retry as {@link Operator}
 * describes.
 *
 * <p>Instances are thread-safe. Do not implement this interface, because later versions will add
 * methods.
 */
public interface AccessAdmin {
  /**
   * Returns all accounts, and whether access control is enforced. Token hashes are cut to their
   * first 8 digits.
   */
  GetAccessResponse get();

  /**
   * Creates an account, or replaces the account of the same name. An existing token is kept unless
   * the account has a new token hash.
   *
   * <p>To renew a token, use {@link #issueToken}. A grant with a token hash ends all earlier tokens
   * at once. It fails with {@link ExitCode#PRECONDITION} if it omits the limit to groups, the
   * member pattern or the permission to create groups that the name has now.
   */
  default ChangeAccessResponse grant(Account account) {
    return change(ChangeAccessRequest.newBuilder().setGrant(account).build());
  }

  /**
   * Removes an account and its token, and closes its open streams.
   *
   * @throws OperatorException with {@link ExitCode#NOT_FOUND} if there is no such account
   */
  default ChangeAccessResponse revoke(String account) {
    return change(ChangeAccessRequest.newBuilder().setRevoke(account).build());
  }

  /**
   * Turns access control on or off. The accounts are kept in either case.
   *
   * @throws OperatorException with {@link ExitCode#PRECONDITION} if it cannot be turned on, because
   *     a coordinator does not require TLS, the caller has no admin account, or a member would lose
   *     access
   */
  default ChangeAccessResponse setEnforced(boolean enforced) {
    return change(ChangeAccessRequest.newBuilder().setEnforce(enforced).build());
  }

  /**
   * Gives an existing account a new token, and writes it to a file. The account's permissions do
   * not change. The file is replaced atomically, keeps its owner and mode, and holds a valid token
   * whichever step fails. Clients that read the file switch to the new token within seconds.
   *
   * <pre>{@code
   * operator.access().issueToken("web", Duration.ofHours(24), Path.of("web/token"));
   * }</pre>
   *
   * @param keepOld the longest time for which the account's earlier tokens stay valid; zero for a
   *     token that has leaked
   * @return the old tokens that are still valid, and the connected clients that need the new one
   * @throws OperatorException with {@link ExitCode#NOT_FOUND} if there is no such account, or with
   *     {@link ExitCode#FAILED} if the file cannot be written
   */
  default ChangeAccessResponse issueToken(String account, Duration keepOld, Path file) {
    return new TokenIssuer(this::change, Actor.getDefaultInstance(), account, keepOld).issue(file);
  }

  /**
   * Like {@link #issueToken(String, Duration, Path)}, but passes the valid token to {@code store}.
   * If {@code store} throws, the previous token stays valid for at least 24 hours.
   */
  default ChangeAccessResponse issueToken(
      String account, Duration keepOld, Consumer<String> store) {
    return new TokenIssuer(this::change, Actor.getDefaultInstance(), account, keepOld).issue(store);
  }

  /** Ends all tokens of an account except its newest, and closes the streams that use them. */
  default ChangeAccessResponse endOldTokens(String account) {
    return change(
        new TokenIssuer(this::change, Actor.getDefaultInstance(), account, Duration.ZERO)
            .request(""));
  }

  /**
   * Makes any one of the changes above. Use this method to record a reason in the history, or to
   * set {@code force}.
   */
  ChangeAccessResponse change(ChangeAccessRequest request);

  /**
   * Returns whether {@link #change} would accept the request, and which connected clients would
   * lose access. Changes nothing.
   *
   * @throws OperatorException as {@link #change} would for an invalid request
   */
  DryRunResult preview(ChangeAccessRequest request);
}
