/** Plans: what a change of the configuration will do, computed in one place for every kind of change and every client. */
@NullMarked
package dev.parley.http.api.plan;

import org.jspecify.annotations.NullMarked;
