/**
 * Events and the hooks that receive them: their resources, and the forms of an event as JSON, as a sentence and as a
 * chat message.
 */
@NullMarked
package dev.parley.http.api.cluster.event;

import org.jspecify.annotations.NullMarked;
