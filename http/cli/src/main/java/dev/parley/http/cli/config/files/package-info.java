/**
 * {@code parley config plan} and {@code apply}: assigns an application's configuration files to layers, compares them with the stored
 * entries, and turns the difference into one release. Only {@link FileFinder}, {@link FileLoader}, the commands and their options do I/O.
 */
@NullMarked
package dev.parley.http.cli.config.files;

import org.jspecify.annotations.NullMarked;
