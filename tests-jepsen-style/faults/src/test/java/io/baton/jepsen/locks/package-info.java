/**
 * Client processes that acquire named locks, and the shared memory through which they detect a lock
 * with two holders.
 */
@NullMarked
package io.baton.jepsen.locks;

import org.jspecify.annotations.NullMarked;
