/** Bundles, and the CA directory from which they are issued and renewed. */
@NullMarked
package io.baton.cli.bundle;

import org.jspecify.annotations.NullMarked;
