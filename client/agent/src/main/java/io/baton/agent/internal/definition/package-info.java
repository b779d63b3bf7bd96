/** What the service has declared for one group: its listener, tasks, checks and settings. */
@NullMarked
package io.baton.agent.internal.definition;

import org.jspecify.annotations.NullMarked;
