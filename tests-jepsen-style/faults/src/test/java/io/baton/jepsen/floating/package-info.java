/**
 * Checks that a floating IP address never answers from two machines, and compares Baton with
 * Keepalived.
 */
@NullMarked
package io.baton.jepsen.floating;

import org.jspecify.annotations.NullMarked;
