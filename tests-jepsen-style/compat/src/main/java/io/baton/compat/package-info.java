/** Runs the tests of earlier releases, unchanged, against this version's libraries. */
@NullMarked
package io.baton.compat;

import org.jspecify.annotations.NullMarked;
