package io.baton.glue;

/** The job that only one instance should run. */
interface Report {
  void send();
}
