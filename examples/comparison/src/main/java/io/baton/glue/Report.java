package io.baton.glue;

/** The work. */
interface Report {
  void send();
}
