/** Parsers that turn the bytes of an application's configuration file into JSON objects. They do no I/O. */
@NullMarked
package dev.parley.http.cli.config.files.format;

import org.jspecify.annotations.NullMarked;
