/** The configuration: proposals and the votes on them, releases, schemas, and who runs what. */
@NullMarked
package dev.parley.http.api.config;

import org.jspecify.annotations.NullMarked;
