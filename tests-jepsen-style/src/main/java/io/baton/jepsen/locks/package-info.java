/** Processes that take locks by name, and the board on which they find each other out. */
@NullMarked
package io.baton.jepsen.locks;

import org.jspecify.annotations.NullMarked;
