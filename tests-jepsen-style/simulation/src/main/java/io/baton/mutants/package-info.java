/** Injects known bugs into the sources to verify that the tests detect them. */
@NullMarked
package io.baton.mutants;

import org.jspecify.annotations.NullMarked;
