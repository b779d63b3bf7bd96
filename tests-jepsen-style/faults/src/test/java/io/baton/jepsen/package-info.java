/** Integration tests that run real processes. */
@NullMarked
package io.baton.jepsen;

import org.jspecify.annotations.NullMarked;
