/** What the starter's parts share. Nothing in this package or below it is public API. */
@NullMarked
package io.baton.spring.internal;

import org.jspecify.annotations.NullMarked;
