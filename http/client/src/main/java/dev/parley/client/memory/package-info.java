/**
 * The stand-in for a cluster behind {@code InMemoryParley}. It serves only the requests that this client sends, so that a unit test runs
 * the client's real code. One lock, that of {@link dev.parley.client.memory.MemoryCluster}, guards all state. {@code ClientCallsContract}
 * holds the stand-in and a real node to the same results. The package is internal: its public classes are not part of the API.
 */
@org.jspecify.annotations.NullMarked
package dev.parley.client.memory;
