/** Which entries a promotion, a file or a new value changes, and what to warn of. These are pure functions of the layers. */
@NullMarked
package dev.parley.coordination.config.edit;

import org.jspecify.annotations.NullMarked;
