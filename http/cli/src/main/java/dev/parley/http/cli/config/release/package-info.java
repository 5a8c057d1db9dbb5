/** Commands that compute a release from the stored configuration or its history, and can show that release as a plan first. */
@NullMarked
package dev.parley.http.cli.config.release;

import org.jspecify.annotations.NullMarked;
