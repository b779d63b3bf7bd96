/** Tests of the guests. */
@NullMarked
package io.baton.jepsen.guest;

import org.jspecify.annotations.NullMarked;
