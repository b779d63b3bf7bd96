/** The nemeses, each of which injects one kind of fault. */
@NullMarked
package io.baton.jepsen.nemesis;

import org.jspecify.annotations.NullMarked;
