/**
 * Starts real databases in temporary directories, and provides writers that test the fence against
 * them.
 */
@NullMarked
package io.baton.jepsen.database;

import org.jspecify.annotations.NullMarked;
