package dev.parley.http.node.config;

import dev.parley.coordination.outgoing.Network;
import dev.parley.coordination.tls.TlsMode;
import dev.parley.http.audit.AuditLevel;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** What a setting's value may look like. Whether it fits the other settings is decided by {@link NodeConfig}. */
enum SettingType {
    NAME("a name", "1 to 128 letters, digits, '.', '_' or '-', starting with a letter or digit"),
    SECRET("text", "at least 16 characters without spaces"),
    PATH("a path", "a path"),
    HOST("an address", "a host name or an address, without a port"),
    PORT("a port", "a port from 1 to 65535"),
    SERVER_ID("a number", "a number from 1 to 255"),
    URL("a URL", "a URL such as http://10.0.0.1:7070, without a path"),
    TEXT("text", "text without spaces"),
    ORIGINS("a list", "a list of origins such as https://app.example.org, or *"),
    PEERS("a list", "a list of <server-id>=<host>:<quorum-port>:<election-port>:<client-port>/<http-port>"),
    LABELS(
            "a list",
            "a list of key=value pairs whose keys consist of letters, digits, '.', '_' and '-', with an"
                    + " optional prefix such as example.org/"),
    NETWORKS("a list", "a list of addresses or networks such as 10.0.0.0/8"),
    HOSTS("a list", "a list of host names or addresses, each with an optional :port"),
    PROXY("a URL", "a URL such as http://proxy.example:3128 or http://user:password@proxy.example:3128"),
    PROXY_EXCEPTIONS("a list", "a list of domains such as .corp.example, addresses, or networks such as 10.0.0.0/8"),
    HEADERS("a list", "a list of headers such as X-Scope-OrgID=shop"),
    OPEN_ROUTES("a list", "a list of endpoints that need no token (only metrics is supported)"),
    COMMANDS("commands", "a name and a program with its arguments, as in name=[\"program\",\"argument\"]"),
    USER("a user", "a user or user:group, as names or numeric ids"),
    DURATION("a duration", "a whole number with a unit, such as 500ms, 30s, 5m or 1h"),
    BYTES("bytes", "a whole number with a unit, such as 512B, 64KiB, 64MiB or 1GiB"),
    COUNT("a number", "a whole number from 1 to 1000000000"),
    FORMAT("text or json", "text or json"),
    LOG_LEVELS("a list", "error, warn, info, debug or trace, or a list such as info,Learner=debug"),
    TLS_MODE("accept, prefer or require", "accept, prefer or require"),
    DEMAND("optional or required", "optional or required"),
    AUDIT_LEVEL("changes, writes or all", "changes, writes or all"),
    WHEN_FULL("drop or refuse", "drop or refuse"),
    BOOLEAN("true or false", "true or false");

    private static final Pattern NAME_SHAPE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");
    private static final Pattern LABEL_SHAPE =
            Pattern.compile("([A-Za-z0-9][A-Za-z0-9.-]{0,252}/)?[A-Za-z0-9][A-Za-z0-9._-]{0,62}=[^\\s=,]{0,63}");
    private static final Pattern HOST_AND_PORT_SHAPE =
            Pattern.compile("([A-Za-z0-9][A-Za-z0-9._-]{0,252}|\\[[0-9A-Fa-f:.]{2,45}])(:\\d{1,5})?");
    private static final Pattern HOST_SHAPE = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9.-]{0,252})");
    private static final Pattern IPV6_SHAPE = Pattern.compile("\\[([0-9A-Fa-f:.]{2,45})]|([0-9A-Fa-f:.]{2,45})");
    private static final Pattern USER_SHAPE =
            Pattern.compile("[^\\s\\p{Cntrl}:-][^\\s\\p{Cntrl}:]{0,255}(:[^\\s\\p{Cntrl}:-][^\\s\\p{Cntrl}:]{0,255})?");
    private static final Pattern SERVER_SHAPE = Pattern.compile("([^,:/\\[\\]]+|\\[[0-9A-Fa-f:.]{2,45}]):\\d{1,5}");

    /** Named in the example file. */
    final String unit;

    /** Worded to follow "must be". */
    final String rule;

    SettingType(String unit, String rule) {
        this.unit = unit;
        this.rule = rule;
    }

    /** Explains a refusal that the rule does not; usually empty. Other nodes reach this one with Java's HTTP client. */
    String hint(String refused) {
        boolean namesANode = this == HOST || this == URL || this == PEERS;
        return namesANode && refused.contains("_")
                ? "; a node's host name cannot contain an underscore, so use an alias or the IP address"
                : "";
    }

    boolean isList() {
        return this == ORIGINS
                || this == PEERS
                || this == LABELS
                || this == NETWORKS
                || this == HOSTS
                || this == PROXY_EXCEPTIONS
                || this == HEADERS
                || this == OPEN_ROUTES
                || this == LOG_LEVELS
                || this == COMMANDS;
    }

    /** Whether one value has this shape; of a list, whether one of its items has. */
    boolean admits(String value) {
        return switch (this) {
            case NAME -> NAME_SHAPE.matcher(value).matches();
            case SECRET -> value.length() >= 16 && isText(value);
            case PATH -> !value.isBlank() && value.indexOf('\0') < 0;
            case HOST -> HOST_SHAPE.matcher(value).matches() || isIpv6(value);
            case PORT -> isNumber(value, 65_535);
            case SERVER_ID -> isNumber(value, 255);
            case URL -> isUrl(value);
            case TEXT -> isText(value);
            case ORIGINS -> value.equals("*") || isUrl(value);
            case PEERS -> ZooKeeperPeer.parse(value).isPresent();
            case NETWORKS -> Network.parse(value).isPresent();
            case HOSTS -> HOST_AND_PORT_SHAPE.matcher(value).matches();
            // Their readers check these, with messages that do not print a password.
            case PROXY, PROXY_EXCEPTIONS, HEADERS -> true;
            case OPEN_ROUTES -> value.equals("metrics");
            case COMMANDS -> CommandSetting.parse(value).isPresent();
            case LABELS -> LABEL_SHAPE.matcher(value).matches();
            case USER -> USER_SHAPE.matcher(value).matches();
            case DURATION -> Units.duration(value).isPresent();
            case BYTES -> Units.bytes(value).filter(bytes -> bytes > 0).isPresent();
            case COUNT -> isNumber(value, 1_000_000_000);
            case BOOLEAN -> value.equals("true") || value.equals("false");
            case TLS_MODE -> TlsMode.named(value).isPresent();
            case DEMAND -> value.equals("optional") || value.equals("required");
            case AUDIT_LEVEL -> AuditLevel.named(value).isPresent();
            case WHEN_FULL -> value.equals("drop") || value.equals("refuse");
            case LOG_LEVELS -> LogLevels.isItem(value);
            case FORMAT -> value.equals("text") || value.equals("json");
        };
    }

    private static boolean isIpv6(String value) {
        if (!IPV6_SHAPE.matcher(value).matches()) {
            return false;
        }
        try {
            // What stands in brackets is never looked up.
            InetAddress.getByName(value.startsWith("[") ? value : "[" + value + "]");
            return true;
        } catch (UnknownHostException malformed) {
            return false;
        }
    }

    /** One server of a list such as {@code zk1:2181,[::1]:2181}. */
    static boolean isServer(String value) {
        return SERVER_SHAPE.matcher(value).matches();
    }

    /** What YAML has other forms for, {@code 16_384} and {@code True}, in the one that all sources share. */
    String fromYaml(String value) {
        return switch (this) {
            case PORT, SERVER_ID, COUNT -> value.matches("\\+?\\d+(_\\d+)*") ? value.replaceAll("[+_]", "") : value;
            case BOOLEAN -> value.toLowerCase(Locale.ROOT);
            case NAME,
                    SECRET,
                    PATH,
                    HOST,
                    URL,
                    TEXT,
                    ORIGINS,
                    PEERS,
                    LABELS,
                    NETWORKS,
                    HOSTS,
                    PROXY,
                    PROXY_EXCEPTIONS,
                    HEADERS,
                    OPEN_ROUTES,
                    COMMANDS,
                    USER,
                    DURATION,
                    BYTES,
                    FORMAT,
                    LOG_LEVELS,
                    AUDIT_LEVEL,
                    WHEN_FULL,
                    DEMAND,
                    TLS_MODE -> value;
        };
    }

    private static boolean isText(String value) {
        return !value.isEmpty() && value.chars().noneMatch(c -> c <= ' ' || c == 0x7f);
    }

    private static boolean isNumber(String value, long max) {
        return wholeNumber(value).filter(number -> number >= 1 && number <= max).isPresent();
    }

    static Optional<Long> wholeNumber(String value) {
        return value.matches("\\d{1,18}") ? Optional.of(Long.parseLong(value)) : Optional.empty();
    }

    private static boolean isUrl(String value) {
        try {
            URI uri = URI.create(value);
            boolean web = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            return web && uri.getHost() != null && uri.getRawPath().isEmpty() && uri.getRawQuery() == null;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }
}
