/** Identifies a member, its host, and its earlier incarnations. */
@NullMarked
package io.baton.agent.internal.identity;

import org.jspecify.annotations.NullMarked;
