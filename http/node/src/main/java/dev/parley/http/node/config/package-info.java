/** The settings of a node: their names, types and defaults, and where their values come from. */
@NullMarked
package dev.parley.http.node.config;

import org.jspecify.annotations.NullMarked;
