/** Loads kinds of processes, validators and event listeners from the JARs in a node's directory for plug-ins. */
@NullMarked
package dev.parley.coordination.plugin;

import org.jspecify.annotations.NullMarked;
