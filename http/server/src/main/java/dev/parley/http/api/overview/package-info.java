/** The state of applications for people, with the roll-outs and reviews that need attention. */
@NullMarked
package dev.parley.http.api.overview;

import org.jspecify.annotations.NullMarked;
