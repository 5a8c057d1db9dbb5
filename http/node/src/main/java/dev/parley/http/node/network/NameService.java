package dev.parley.http.node.network;

import java.security.Security;

/** How this process caches the addresses of host names. Java reads these settings once, so they must precede the first lookup. */
public final class NameService {
    /** Setting their twins, the security properties {@code networkaddress.cache.*}, would start Java's logging for every command. */
    private static final String FRESH_SECONDS = "sun.net.inetaddr.ttl";

    private static final String STALE_SECONDS = "sun.net.inetaddr.stale.ttl";

    /** A week, which is the most that Java takes. */
    private static final String WEEK = "604800";

    private NameService() {}

    /**
     * A new connection looks its host up again, because a restarted pod has a new address. If the name service fails, the name keeps
     * its last address, so that the failure does not separate nodes. {@link LastAddressResolver} does the same for a service that hangs.
     */
    public static void configure() {
        System.getProperties().putIfAbsent(FRESH_SECONDS, "1");
        System.setProperty(STALE_SECONDS, WEEK);
    }

    /** The name of a new pod appears a moment after the pod, and Java would remember its absence for ten seconds. */
    public static void retryUnknownNamesSoon() {
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }
}
