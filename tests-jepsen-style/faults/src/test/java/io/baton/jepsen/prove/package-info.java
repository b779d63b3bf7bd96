/** Tests of which checks {@code scripts/prove} runs and which earlier results it reuses. */
@NullMarked
package io.baton.jepsen.prove;

import org.jspecify.annotations.NullMarked;
