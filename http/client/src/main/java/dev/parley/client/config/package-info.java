/**
 * What configuration bindings remember: the configuration that they read, the cache on disk, and the secrets to keep out of reasons. The
 * package is internal to the client: its public classes are not part of the API.
 */
@org.jspecify.annotations.NullMarked
package dev.parley.client.config;
