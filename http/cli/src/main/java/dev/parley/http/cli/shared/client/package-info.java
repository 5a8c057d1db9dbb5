/**
 * How commands ask a running node.
 *
 * <p><b>The command line shares the Java client's failover, but sends with {@code HttpURLConnection}.</b> The Java
 * client is built on {@code java.net.http}, whose first request costs a new JVM about 300 ms of processor time, against
 * 20 ms with {@code HttpURLConnection} (on JDK 25, without a cache of loaded classes). {@code java.net.http} also sends
 * {@code Jörg}, for example in the header that names the author of a change, as {@code J?rg}, and refuses {@code 李} as
 * a header value.
 */
@NullMarked
package dev.parley.http.cli.shared.client;

import org.jspecify.annotations.NullMarked;
