package io.baton.operator;

import io.baton.proto.v1.Account;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.ChangeAccessResponse;
import io.baton.proto.v1.GetAccessResponse;

/**
 * Manages accounts and role-based access control. Obtain an instance from {@link Operator#access}.
 *
 * <p>Changes require feature level 2 and an authenticated client, and otherwise fail with {@link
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
   * the account has a new token hash. Limiting a viewer or an operator to groups, and letting an
   * agent create groups, require feature level 3.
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
   *     a coordinator does not require TLS or the caller has no admin account
   */
  default ChangeAccessResponse setEnforced(boolean enforced) {
    return change(ChangeAccessRequest.newBuilder().setEnforce(enforced).build());
  }

  /** Makes any one of the changes above. Use this method to record a reason in the history. */
  ChangeAccessResponse change(ChangeAccessRequest request);
}
