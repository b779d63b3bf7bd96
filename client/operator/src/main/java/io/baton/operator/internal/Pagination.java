package io.baton.operator.internal;

import io.baton.proto.v1.Page;
import java.util.function.Function;

/** Reads a list to its end, page by page. */
public final class Pagination {
  private Pagination() {}

  /**
   * Reads all pages.
   *
   * @param read reads one page, keeps what is in it, and returns the token of the next; empty: that
   *     was the last
   */
  public static void all(Function<Page, String> read) {
    String token = "";
    do {
      token = read.apply(Page.newBuilder().setToken(token).build());
    } while (!token.isEmpty());
  }
}
