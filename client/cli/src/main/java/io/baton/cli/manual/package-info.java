/** Man pages and shell completion, which a release makes from the command's own help. */
@NullMarked
package io.baton.cli.manual;

import org.jspecify.annotations.NullMarked;
