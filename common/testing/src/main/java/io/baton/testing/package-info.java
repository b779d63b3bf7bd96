/** Support code for Baton's own tests. */
@NullMarked
package io.baton.testing;

import org.jspecify.annotations.NullMarked;
