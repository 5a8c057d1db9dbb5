package dev.parley.http.node.runtime;

import ch.qos.logback.classic.spi.ILoggingEvent;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Removes the requests, packets and buffers that libraries quote in their messages, because those hold users' values and tokens. */
final class QuotedData {
    private static final String WITHHELD = "<withheld>";

    /** The templates of ZooKeeper whose arguments are whole packets or transactions. */
    private static final Pattern QUOTING_TEMPLATE = Pattern.compile("(?i)packet|request buffer|on txn|ACKEPOCH");

    /** A packet of ZooKeeper's client, an event of Curator, and a hex dump of Netty. */
    private static final Pattern QUOTE = Pattern.compile("(?<=request:: |data=\\[|TLS record: ).*");

    private QuotedData() {}

    static String messageOf(ILoggingEvent event) {
        String template = String.valueOf(event.getMessage());
        return removeFrom(
                QUOTING_TEMPLATE.matcher(template).find()
                        ? template.replace("{}", WITHHELD)
                        : String.valueOf(event.getFormattedMessage()));
    }

    static String removeFrom(String text) {
        return QUOTE.matcher(withoutBuffers(text)).replaceAll(WITHHELD);
    }

    /** Jetty prints a buffer as <code>={read&lt;&lt;&lt;unread&gt;&gt;&gt;stale}</code>, and each part may hold any character. */
    private static String withoutBuffers(String text) {
        if (!text.contains("<<<")) {
            return text;
        }
        return text.lines()
                .map(line -> line.contains("<<<") ? line.replaceFirst("(=\\{|<<<).*", WITHHELD) : line)
                .collect(Collectors.joining("\n"));
    }
}
