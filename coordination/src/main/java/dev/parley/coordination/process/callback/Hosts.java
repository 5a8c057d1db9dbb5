package dev.parley.coordination.process.callback;

import dev.parley.coordination.outgoing.AddressRule;
import dev.parley.coordination.outgoing.UrlHost;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Where this node may call. A node stands where others cannot reach, so nobody but its operator says whom it calls.
 *
 * @param allowed {@code host}, any port, or {@code host:port}; names as they are written, none is looked up
 */
public record Hosts(List<String> allowed) {

    public Hosts {
        allowed = List.copyOf(allowed);
    }

    /** Why the URL may not be called, worded to follow its name; empty when it may. */
    public Optional<String> refusal(String url) {
        URI uri;
        try {
            uri = URI.create(url);
        } catch (IllegalArgumentException malformed) {
            return Optional.of("must be a URL");
        }
        boolean web = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
        if (!web || UrlHost.of(uri).isEmpty() || uri.getRawUserInfo() != null || uri.getRawFragment() != null) {
            return Optional.of("must be an http:// or https:// URL without credentials or a fragment");
        }
        UrlHost target = UrlHost.of(uri).orElseThrow();
        String host = target.name();
        int port = target.port();
        boolean may = allowed.stream()
                .anyMatch(each -> each.equalsIgnoreCase(host) || each.equalsIgnoreCase(host + ":" + port));
        if (!may) {
            return Optional.of("must use a host that is listed in this node's setting processes.callback-hosts, was "
                    + host + ":" + port);
        }
        return AddressRule.isNeverCalled(host)
                ? Optional.of("must not be a link-local address, was " + host)
                : Optional.empty();
    }
}
