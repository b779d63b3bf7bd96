/** Checkers that test recorded histories against Baton's guarantees. */
@NullMarked
package io.baton.jepsen.checker;

import org.jspecify.annotations.NullMarked;
