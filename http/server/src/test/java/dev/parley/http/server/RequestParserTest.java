package dev.parley.http.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpParser;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.HttpConfiguration;
import org.junit.jupiter.api.Test;

/** To remember a line changes nothing of what is read: Jetty's own parser says what is right. */
final class RequestParserTest {
    private static final String TOKEN = "Authorization: Bearer parley_1_0123456789abcdef";

    private static final List<String> LINES = List.of(
            TOKEN + "\r\n",
            TOKEN + "\r\n",
            TOKEN + "\r\n",
            TOKEN + "\n",
            TOKEN + " \r\n",
            TOKEN + "0\r\n",
            TOKEN.replace("cdef", "cdee") + "\r\n",
            TOKEN.replace("_1_", "_2_") + "\r\n",
            TOKEN.replace("Bearer", "bearer") + "\r\n",
            TOKEN.replace("Auth", "auth") + "\r\n",
            TOKEN.replace("Auth", "AUTH") + "\r\n",
            "Proxy-" + TOKEN + "\r\n",
            "Note: " + TOKEN + "\r\n",
            "Authorization:\r\n",
            "Authorization: é\r\n",
            "Author: ann\r\n",
            "Accept: */*\r\n",
            "Accept: */*\n");

    private static final List<String> MALFORMED =
            List.of(" folded\r\n", " " + TOKEN + "\r\n", "Note: \r" + TOKEN + "\r\n");

    /** What a parser reports of one connection. */
    private static final class Reports implements HttpParser.RequestHandler {
        final List<String> all = new ArrayList<>();
        final List<HttpField> tokens = new ArrayList<>();
        private final List<HttpField> head = new ArrayList<>();
        private final StringBuilder body = new StringBuilder();
        private Consumer<HttpField> note = field -> {};

        RequestParser ourParser() {
            var parser = new RequestParser(this, configuration());
            note = parser::note;
            return parser;
        }

        HttpParser jettysParser() {
            HttpConfiguration http = configuration();
            var parser = new HttpParser(this, http.getRequestHeaderSize(), http.getHttpCompliance());
            parser.setHeaderCacheSize(http.getHeaderCacheSize());
            return parser;
        }

        @Override
        public void startRequest(String method, String target, HttpVersion version) {
            all.add(method + " " + target);
        }

        @Override
        public void parsedHeader(HttpField field) {
            note.accept(field);
            head.add(field);
            if (field.getHeader() == HttpHeader.AUTHORIZATION) {
                tokens.add(field);
            }
        }

        /** The order of headers has a meaning only among those of one name. */
        @Override
        public boolean headerComplete() {
            head.sort(Comparator.comparing(HttpField::getLowerCaseName));
            head.forEach(field -> all.add(field.getLowerCaseName() + ": " + field.getValue()));
            head.clear();
            return false;
        }

        @Override
        public boolean content(ByteBuffer part) {
            body.append(ISO_8859_1.decode(part));
            return false;
        }

        @Override
        public boolean contentComplete() {
            return false;
        }

        @Override
        public void parsedTrailer(HttpField field) {
            all.add("trailer " + field);
        }

        @Override
        public boolean messageComplete() {
            all.add("body " + body);
            body.setLength(0);
            return true;
        }

        @Override
        public void earlyEOF() {
            all.add("cut off");
        }

        @Override
        public void badMessage(HttpException failure) {
            all.add("refused with " + failure.getCode());
        }
    }

    private static HttpConfiguration configuration() {
        var http = new HttpConfiguration();
        ParleyHttp.configure(http);
        return http;
    }

    private static void parse(HttpParser parser, List<String> packets) {
        for (String packet : packets) {
            ByteBuffer buffer = ByteBuffer.wrap(packet.getBytes(ISO_8859_1));
            while (!parser.isTerminated() && parser.parseNext(buffer)) {
                parser.reset();
            }
        }
    }

    private static String head(String lines) {
        return "PUT / HTTP/1.1\r\nHost: a\r\n" + lines + "\r\n";
    }

    @Test
    void theSameLineIsParsedOnce() {
        var reports = new Reports();
        String other = TOKEN.replace("_1_", "_2_");
        String small = TOKEN.replace("Auth", "auth");
        parse(reports.ourParser(), List.of(head(TOKEN + "\r\n"), head(small + "\r\n"), head(other + "\r\n")));

        assertSame(reports.tokens.get(0), reports.tokens.get(1));
        assertNotSame(reports.tokens.get(0), reports.tokens.get(2));
    }

    @Test
    void anyRequestsInAnyPacketsAreReadAsJettyReadsThem() {
        for (int seed = 0; seed < 5_000; seed++) {
            var random = new SplittableRandom(seed);
            StringBuilder sent = new StringBuilder();
            for (int i = 0; i < 8; i++) {
                sent.append(request(random));
            }
            List<String> packets = new ArrayList<>();
            int from = 0;
            while (from < sent.length()) {
                int to = Math.min(sent.length(), from + 1 + random.nextInt(random.nextBoolean() ? 60 : 600));
                packets.add(sent.substring(from, to));
                from = to;
            }
            var ours = new Reports();
            var jettys = new Reports();
            parse(ours.ourParser(), packets);
            parse(jettys.jettysParser(), packets);

            assertEquals(jettys.all, ours.all, packets::toString);
        }
    }

    /** The line of the token may stand in the head, the body or the trailer. */
    private static String request(SplittableRandom random) {
        StringBuilder lines = new StringBuilder();
        for (int i = random.nextInt(4); i > 0; i--) {
            List<String> choice = random.nextInt(40) == 0 ? MALFORMED : LINES;
            lines.append(choice.get(random.nextInt(choice.size())));
        }
        String line = TOKEN + "\r\n";
        return switch (random.nextInt(4)) {
            case 0 -> head(lines + "Content-Length: " + line.length() + "\r\n") + line;
            case 1 -> head(lines + "Transfer-Encoding: chunked\r\n") + "0\r\n" + line + "\r\n";
            default -> head(lines.toString());
        };
    }
}
