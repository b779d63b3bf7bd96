/** The executors and thread pools of an agent runtime. */
@NullMarked
package io.baton.agent.internal.concurrent;

import org.jspecify.annotations.NullMarked;
