/** The resources for reviews, which hold a change of the configuration until others approve it, and for protections and freezes. */
@NullMarked
package dev.parley.http.api.review;

import org.jspecify.annotations.NullMarked;
