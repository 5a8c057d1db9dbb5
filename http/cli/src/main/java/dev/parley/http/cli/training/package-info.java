/** The hidden commands that run a typical workload, from which the JVM builds its ahead-of-time caches. */
@NullMarked
package dev.parley.http.cli.training;

import org.jspecify.annotations.NullMarked;
