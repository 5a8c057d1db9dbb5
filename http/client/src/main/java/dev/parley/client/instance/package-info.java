/**
 * How one instance of an application follows its configuration and reports on it, for both the Java client and {@code parley run}.
 *
 * <p>{@link dev.parley.client.instance.InstanceMachine} decides what each request says, and {@link
 * dev.parley.client.instance.InstanceSession} sends the requests. The package is internal: its public classes are not part of the API.
 */
@org.jspecify.annotations.NullMarked
package dev.parley.client.instance;
