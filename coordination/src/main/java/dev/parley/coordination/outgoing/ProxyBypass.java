package dev.parley.coordination.outgoing;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One exception from the proxy. People fill {@code NO_PROXY} with the forms of curl and Go, and also with those of Java, Windows and macOS,
 * such as {@code 10.*}, {@code <local>} and {@code 169.254/16}. No name is looked up, so a network matches only URLs that contain an address.
 *
 * @param port 0 for any
 */
public record ProxyBypass(Predicate<UrlHost> hosts, int port) {
    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):([1-9]\\d{0,4})");
    private static final Pattern DOMAIN = Pattern.compile("(?:\\*?\\.)?([a-z0-9_*][a-z0-9_.*-]{0,252})");
    private static final Pattern SHORT_NETWORK = Pattern.compile("(\\d{1,3})(\\.\\d{1,3})?(\\.\\d{1,3})?(/\\d{1,2})");
    private static final Pattern ADDRESS_WILDCARD = Pattern.compile("[\\d.]*\\*[\\d.*]*|(\\d{1,3}\\.){1,3}");

    /** Empty if the text has none of the forms. */
    public static Optional<ProxyBypass> parse(String text) {
        String authority = text.toLowerCase(Locale.ROOT).replaceAll("^https?://|/$", "");
        Matcher withPort = WITH_PORT.matcher(authority);
        boolean hasPort = withPort.matches();
        int port = hasPort ? Integer.parseInt(withPort.group(2)) : 0;
        if (port > 65_535) {
            return Optional.empty();
        }
        return parseHosts(hasPort ? withPort.group(1) : authority).map(hosts -> new ProxyBypass(hosts, port));
    }

    private static Optional<Predicate<UrlHost>> parseHosts(String text) {
        if (text.equals("*")) {
            return Optional.of(target -> true);
        }
        if (text.equals("<local>")) {
            return Optional.of(target ->
                    !target.looksLikeAddress() && !target.canonicalName().contains("."));
        }
        if (ADDRESS_WILDCARD.matcher(text).matches()) {
            Predicate<String> addresses = glob(text.endsWith(".") ? text + "*" : text);
            return Optional.of(target -> target.literal().isPresent() && addresses.test(target.canonicalName()));
        }
        Optional<Network> network = Network.parse(withAllOctets(text.replaceAll("[\\[\\]]", "")));
        if (network.isPresent()) {
            return Optional.of(
                    target -> target.literal().filter(network.get()::contains).isPresent());
        }
        return Optional.of(DOMAIN.matcher(text))
                .filter(Matcher::matches)
                .map(domain -> new UrlHost(domain.group(1), 0))
                .filter(domain -> !domain.looksLikeAddress())
                .map(domain -> glob("*." + domain.canonicalName()))
                .map(names -> target -> names.test("." + target.canonicalName()));
    }

    private static String withAllOctets(String network) {
        Matcher parts = SHORT_NETWORK.matcher(network);
        return parts.matches()
                ? parts.group(1) + Objects.toString(parts.group(2), ".0") + Objects.toString(parts.group(3), ".0")
                        + ".0" + parts.group(4)
                : network;
    }

    private static Predicate<String> glob(String pattern) {
        return Pattern.compile(pattern.replace(".", "\\.").replaceAll("\\*+", ".*"))
                .asMatchPredicate();
    }

    boolean matches(UrlHost target) {
        return (port == 0 || port == target.port()) && hosts.test(target);
    }
}
