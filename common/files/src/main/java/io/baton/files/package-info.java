/** Settings as people write and save them: files, the environment and flags. Pure. */
@NullMarked
package io.baton.files;

import org.jspecify.annotations.NullMarked;
