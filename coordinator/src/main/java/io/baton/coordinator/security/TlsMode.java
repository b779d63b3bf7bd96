package io.baton.coordinator.security;

/** How far a coordinator has come on the way to TLS. Neighbouring modes work together. */
public enum TlsMode {
  /** Takes TLS and plaintext, and speaks plaintext to other coordinators. */
  ACCEPT,
  /** Takes both, and speaks TLS. */
  PREFER,
  /** Serves only who speaks TLS and proves a name. */
  REQUIRE
}
