package io.baton.operator.internal;

import io.baton.proto.v1.Page;
import java.util.function.Function;

/** Reads all pages of a paginated list. */
public final class Pagination {
  private Pagination() {}

  /**
   * Calls the function once for each page.
   *
   * @param read reads one page, stores its items, and returns the token of the next page, or an
   *     empty string after the last page
   */
  public static void readAll(Function<Page, String> read) {
    String token = "";
    do {
      token = read.apply(Page.newBuilder().setToken(token).build());
    } while (!token.isEmpty());
  }
}
