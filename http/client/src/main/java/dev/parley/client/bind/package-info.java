/**
 * Converts configuration values to the types of a program, exactly or not at all. The package is internal to the client: its public
 * classes are not part of the API.
 */
@org.jspecify.annotations.NullMarked
package dev.parley.client.bind;
