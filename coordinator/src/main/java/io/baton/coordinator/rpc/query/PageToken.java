package io.baton.coordinator.rpc.query;

import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.state.spec.StateLimits;

/**
 * The last key of the page before: {@code group} and, below it, {@code key}; both empty for the
 * first page. Names have no slash, so a slash parts the two.
 */
record PageToken(String group, String key) {
  private static final String FIELD = "page.token";

  static PageToken parse(String token) {
    int slash = token.indexOf('/');
    String group = slash < 0 ? token : token.substring(0, slash);
    String key = slash < 0 ? "" : token.substring(slash + 1);
    boolean ours =
        token.isEmpty() || (StateLimits.isName(group) && (slash < 0 || StateLimits.isName(key)));
    if (!ours) {
      throw InvalidRequestException.field(FIELD, "is not the 'next' of an earlier page");
    }
    return new PageToken(group, key);
  }

  /** The slot a token of leases stands for. */
  int slot() {
    try {
      return key.isEmpty() ? -1 : Integer.parseInt(key);
    } catch (NumberFormatException e) {
      throw InvalidRequestException.field(FIELD, "is not the 'next' of an earlier page");
    }
  }

  /** Where a page of everything begins: in which group, this one included. */
  String fromGroup() {
    return group;
  }
}
