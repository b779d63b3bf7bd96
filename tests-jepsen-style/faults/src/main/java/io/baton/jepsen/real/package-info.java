/**
 * Makes a third-party scheduler, which keeps its state in PostgreSQL, highly available with Baton.
 */
@NullMarked
package io.baton.jepsen.real;

import org.jspecify.annotations.NullMarked;
