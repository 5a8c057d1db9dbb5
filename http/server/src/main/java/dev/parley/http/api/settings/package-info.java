/** The settings, clocks and ids that a node passes to its API. */
@NullMarked
package dev.parley.http.api.settings;

import org.jspecify.annotations.NullMarked;
