/**
 * Fencing for databases and other resources. A fence rejects a formerly active member that has not
 * yet noticed the loss of its lease.
 */
@NullMarked
package io.baton.fence;

import org.jspecify.annotations.NullMarked;
