/** The one entrance for planning and making changes of the configuration. {@code docs/ARCHITECTURE.md} follows a change through it. */
@NullMarked
package dev.parley.coordination.config.service;

import org.jspecify.annotations.NullMarked;
