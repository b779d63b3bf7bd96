package io.baton.health.problem;

/** How much a problem matters, in ascending order. The names are part of the stable interface. */
public enum Severity {
  /** The condition may be intentional. It affects neither the health nor an exit code. */
  NOTE,
  /** Something needs attention. */
  WARNING,
  /** The cluster cannot make decisions, or a group has no working member or blocks writes. */
  DOWN
}
