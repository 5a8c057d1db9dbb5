package dev.parley.http.api;

import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.Request;
import dev.parley.http.message.RequestLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Makes requests at random, out of what is valid and what is nearly so. */
final class FuzzRequests {
    private static final List<String> METHODS =
            List.of("GET", "HEAD", "PUT", "POST", "DELETE", "PATCH", "OPTIONS", "TRACE", "CONNECT", "BREW", "get", "");

    private static final List<String> PATHS = List.of(
            "/v1/kv/",
            "/v1/kv",
            "/v1/txn",
            "/v1/bulk",
            "/v1/export",
            "/v1/leases",
            "/v1/leases/",
            "/v1/leases/1:keepalive",
            "/v1/members",
            "/v1/members/",
            "/v1/status",
            "/v1/diagnosis",
            "/v1/channels",
            "/v1/channels/",
            "/v1/chat/rooms/",
            "/v1/backup/chat/changes",
            "/v1/audit",
            "/v1/access/users/bob/holdings",
            "/v1/access/issuers",
            "/v1/access/issuers/",
            "/v1/openapi.json",
            "/v1/config-apps",
            "/v1/config-apps/",
            "/v1/config-seals",
            "/v1/config-secrets",
            "/v1/config-secrets/a/b/c",
            "/v1/config-trials",
            "/v1/processes/p:update",
            "/v1/processes/p:run",
            "/v1/jobs",
            "/v1/calendar",
            "/v1/config-protections",
            "/v1/config-freezes",
            "/v1/config-reviews",
            "/v1/config-reviews/",
            "/v1/config-instances",
            "/v1/config-instances/",
            "/v1/config-names",
            "/v1/config-overview",
            "/v1/config-overview/",
            "/spring/",
            "/spring/a/",
            "/livez",
            "/readyz",
            "/",
            "*",
            "",
            "//",
            "/v1/watch",
            "http://x/v1/kv/a",
            "/v1/kv/../../..");

    private static final List<String> PIECES = List.of(
            "a",
            "b",
            "/",
            "//",
            "..",
            ".",
            "%2F",
            "%00",
            "%zz",
            "%",
            "%ff",
            "%C3%A4",
            "ä",
            "\u0000",
            " ",
            "+",
            ";",
            ":",
            "#",
            "?",
            "&",
            "=",
            "\"",
            "\\",
            "~",
            "\t",
            "\r",
            "<",
            "{",
            "%25",
            "%2e%2e",
            "\uFFFD",
            "key",
            "0",
            "-1",
            "99999999999999999999");

    private static final List<String> PARAMETERS = List.of(
            "prefix",
            "start",
            "end",
            "limit",
            "after",
            "reverse",
            "keys_only",
            "count_only",
            "content_type",
            "base64",
            "consistency",
            "min_revision",
            "revision",
            "timeout",
            "lease",
            "ttl",
            "all",
            "prefxi",
            "");

    /** No lease is short, because its end would make a revision without a request. */
    private static final List<String> VALUES = List.of(
            "",
            "a",
            "0",
            "1",
            "5",
            "1000",
            "1001",
            "-1",
            "true",
            "false",
            "stale",
            "linearizable",
            "10ms",
            "45m",
            "1h",
            "%zz",
            "%00",
            "+",
            "x".repeat(1100),
            "9007199254740991",
            "9007199254740993",
            "99999999999999999999999",
            "AQAAAAAAAAAB",
            "\u00ff");

    private static final List<String> HEADERS = List.of(
            "If-Match",
            "If-None-Match",
            "Prefer",
            "Parley-Fence",
            "Parley-Author",
            "Parley-Request-Id",
            "Idempotency-Key",
            "Content-Type",
            "Accept",
            "Accept-Encoding",
            "Range",
            "Origin",
            "traceparent",
            "Expect",
            "Connection",
            "Upgrade",
            "Sec-WebSocket-Version",
            "Transfer-Encoding",
            "Content-Length",
            "Content-Encoding",
            "Host",
            "Cookie",
            "Authorization",
            "TE",
            "Trailer",
            "X-Forwarded-For",
            "Access-Control-Request-Method");

    private static final List<String> HEADER_VALUES = List.of(
            "",
            "*",
            "\"1\"",
            "W/\"1\"",
            "\"1\", \"2\"",
            "\"",
            "1",
            "a:1",
            "lock/a:1",
            ":",
            "wait=0",
            "wait=1",
            "wait=x",
            "application/json",
            "text/html; q=\u00e4",
            "100-continue",
            "close",
            "keep-alive",
            "websocket",
            "chunked",
            "gzip, chunked",
            "0",
            "5",
            "-5",
            "bytes=0-1",
            "\u0001",
            "x".repeat(300),
            "$Version=1; a=\"",
            "\u00ff\u00fe",
            "null",
            "http://evil");

    private static final List<String> BODIES = List.of(
            "",
            "x",
            "{}",
            "[]",
            "null",
            "{\"ttl\":\"24h\"}",
            "{\"ttl\":30}",
            "{\"success\":[{\"put\":{\"key\":\"f\",\"value\":\"v\"}}]}",
            "{\"compare\":[{\"key\":\"f\",\"target\":\"version\",\"op\":\"=\",\"version\":0}]}",
            "{\"success\":[{\"get\":{}}]}",
            "{\"put\":{\"key\":\"f\",\"value\":\"v\"}}\n",
            "{\"delete\":{\"key\":\"f\"}}\n{",
            "{\"a\":\"\\ud800\"}",
            "\u0000\u0001",
            "{\"success\":[{\"put\":{\"key\":\"f\",\"value_base64\":\"!\"}}]}",
            "[[[[[[[[[[",
            "{\"ttl\":1e400}",
            "{\"success\":[{\"range\":{\"limit\":1e3}}]}",
            "\u00ef\u00bb\u00bf{}");

    /** Those that begin a stream, which a test over the network would have to wait for, and those of other routes. */
    private static final List<String> MORE_PARAMETERS = List.of(
            "profiles",
            "relative",
            "secrets",
            "key",
            "path",
            "from",
            "initial",
            "prev",
            "filter",
            "wait",
            "before",
            "lastEventId",
            "force",
            "quorum",
            "applied",
            "comment",
            "state",
            "after",
            "fail_if_exists");

    private static final List<String> MORE_HEADERS = List.of("Last-Event-ID", "Content-Range", "Accept", "If-Match");

    private static final List<String> MORE_HEADER_VALUES = List.of(
            "application/json;q=0",
            "text/event-stream",
            "*/*;q=0.1, text/event-stream;q=x;;",
            ";,;",
            "W/\"1\", \"x",
            "W/",
            "wait=\"",
            "wait",
            "bytes 0-1/2",
            "a/b:9007199254740991",
            "5");

    private static final List<String> NAMES = List.of(
            "compare",
            "success",
            "failure",
            "put",
            "get",
            "delete",
            "range",
            "key",
            "value",
            "value_base64",
            "content_type",
            "lease",
            "target",
            "op",
            "version",
            "mod_revision",
            "prefix",
            "start",
            "end",
            "limit",
            "ttl",
            "create",
            "cancel",
            "id",
            "ledger",
            "from",
            "filter",
            "owner",
            "metadata",
            "event",
            "url",
            "revision",
            "pr\u00efx",
            "");

    private static final List<String> SCALARS = List.of(
            "null",
            "true",
            "0",
            "-1",
            "1e9",
            "1E400",
            "0.1",
            "9007199254740993",
            "\"\"",
            "\"a\"",
            "\"=\"",
            "\"version\"",
            "\"30s\"",
            "\"YQ==\"",
            "\"\\u0000\"",
            "\"\\ud800\"",
            "\"\ud83d\ude00\"",
            "nul",
            "\"");

    /** Bodies and messages whose question marks are filled at random. They have single quotes. */
    private static final List<String> FORMS = List.of(
            "{'compare':[{'key':?,'target':'version','op':'=','version':?},{'key':?,'target':'value','op':?,'value':?}],"
                    + "'success':[{'put':{'key':?,'value':?,'lease':?}},{'range':{'prefix':?,'limit':?}}],"
                    + "'failure':[{'delete':{'start':?,'end':?}},{'get':{'key':?}}]}",
            "{'put':{'key':?,'value':?,'content_type':?}}",
            "{'put':{'key':?,'value_base64':?}}",
            "{'create':{'id':?,'prefix':?,'from':?,'filter':'put','prev':?}}",
            "{'create':{'id':?,'ledger':?,'key':?,'from':?}}",
            "{'key':?,'value':?,'metadata':{'a':?},'stamp':?}",
            "{'owner':?,'ttl':'30s','wait':?,'metadata':?}");

    private FuzzRequests() {}

    static byte[] generated(SplittableRandom random) {
        StringBuilder request =
                new StringBuilder(pick(random, METHODS)).append(' ').append(pick(random, PATHS));
        for (int i = random.nextInt(4); i > 0; i--) {
            request.append(pick(random, PIECES));
        }
        char separator = '?';
        for (int i = random.nextInt(4); i > 0; i--) {
            request.append(separator).append(pick(random, PARAMETERS));
            if (random.nextInt(5) > 0) {
                request.append('=').append(pick(random, VALUES));
            }
            separator = '&';
        }
        request.append(random.nextInt(20) == 0 ? " HTTP/1.0\r\n" : " HTTP/1.1\r\n")
                .append("Host: localhost\r\n");
        for (int i = random.nextInt(4); i > 0; i--) {
            request.append(pick(random, HEADERS))
                    .append(": ")
                    .append(pick(random, HEADER_VALUES))
                    .append("\r\n");
        }
        byte[] body = pick(random, BODIES).getBytes(StandardCharsets.ISO_8859_1);
        int announced = random.nextInt(10) == 0 ? random.nextInt(2 * body.length + 1) : body.length;
        request.append("Content-Length: ").append(announced).append("\r\n\r\n");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(request.toString()
                .getBytes(random.nextBoolean() ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1));
        bytes.writeBytes(body);
        return bytes.toByteArray();
    }

    /** A well-formed request with a few bytes flipped, dropped, doubled or cut off. */
    static byte[] damaged(SplittableRandom random) {
        String body = pick(random, BODIES);
        byte[] bytes = (pick(
                                random,
                                List.of(
                                        "PUT /v1/kv/f?ttl=24h",
                                        "POST /v1/txn",
                                        "POST /v1/leases",
                                        "POST /v1/bulk",
                                        "DELETE /v1/kv?prefix=f",
                                        "GET /v1/kv?limit=5"))
                        + " HTTP/1.1\r\nHost: localhost\r\nParley-Author: f\r\nContent-Length: " + body.length()
                        + "\r\n\r\n"
                        + body)
                .getBytes(StandardCharsets.ISO_8859_1);
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            int at = random.nextInt(bytes.length);
            bytes = switch (random.nextInt(4)) {
                case 0 -> {
                    bytes[at] ^= (byte) (1 << random.nextInt(8));
                    yield bytes;
                }
                case 1 -> joined(bytes, at, at + 1);
                case 2 -> joined(bytes, at, at);
                default -> java.util.Arrays.copyOf(bytes, Math.max(1, at));
            };
        }
        return bytes;
    }

    /** The bytes up to {@code end} and then those from {@code start} on, so that some are dropped or doubled. */
    private static byte[] joined(byte[] bytes, int end, int start) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(bytes, 0, end);
        out.write(bytes, start, bytes.length - start);
        if (start == end) {
            out.write(bytes, end, bytes.length - end);
        }
        return out.size() == 0 ? bytes : out.toByteArray();
    }

    static <T> T pick(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** JSON of the names that requests have, mostly well-formed. */
    static String json(SplittableRandom random, int depth) {
        int parts = random.nextInt(4);
        return switch (depth == 0 ? 0 : random.nextInt(4)) {
            case 0 -> pick(random, SCALARS);
            case 1 -> "[" + listed(parts, () -> json(random, depth - 1)) + "]";
            default -> "{" + listed(parts, () -> "\"" + pick(random, NAMES) + "\":" + json(random, depth - 1)) + "}";
        };
    }

    /** A request that is valid but for a few of its values. */
    private static String filled(SplittableRandom random) {
        StringBuilder json = new StringBuilder();
        for (String part : pick(random, FORMS).replace('\'', '"').split("(?<=\\?)")) {
            String value = random.nextInt(3) == 0 ? pick(random, SCALARS) : random.nextBoolean() ? "\"a\"" : "1";
            json.append(part.replace("?", value));
        }
        return json.toString();
    }

    private static String listed(int parts, Supplier<String> part) {
        return String.join(",", Stream.generate(part).limit(parts).toList());
    }

    /** A request as the server hands it to a route, with up to 32 KiB of query and headers as it does. */
    static ApiRequest parsed(SplittableRandom random, String template, String method, LongSupplier nanos) {
        StringBuilder path = new StringBuilder();
        for (String literal : template.split("<[a-z]+>", -1)) {
            path.append(path.isEmpty() ? "" : pick(random, PIECES)).append(literal);
        }
        List<String> query = new ArrayList<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            String name = pick(random, random.nextBoolean() ? PARAMETERS : MORE_PARAMETERS);
            query.add(random.nextInt(5) == 0 ? name : name + "=" + repeated(random, pick(random, VALUES)));
        }
        byte[] body = body(random).getBytes(StandardCharsets.UTF_8);
        List<String> headers = new ArrayList<>(List.of("Host", "x", "Content-Length", Integer.toString(body.length)));
        for (int i = random.nextInt(4); i > 0; i--) {
            boolean more = random.nextBoolean();
            String name = pick(random, more ? MORE_HEADERS : HEADERS);
            if (!name.equals("Content-Length")) { // the server has refused those that are no number
                headers.add(name);
                headers.add(repeated(random, pick(random, random.nextBoolean() ? MORE_HEADER_VALUES : HEADER_VALUES)));
            }
        }
        var head = new Request.Head(method, path.toString(), String.join("&", query), false, headers);
        return new ApiRequest(head, "r", new Sent(body), RequestLimits.AGREED, HeapShare.UNBOUNDED, nanos);
    }

    private static String body(SplittableRandom random) {
        return switch (random.nextInt(5)) {
            case 0 -> pick(random, BODIES);
            case 1 -> filled(random);
            case 2 ->
                String.join(
                        "\n", Stream.generate(() -> json(random, 3)).limit(20).toList());
            default -> json(random, 5);
        };
    }

    private static String repeated(SplittableRandom random, String text) {
        return random.nextInt(50) == 0 ? text.repeat((32 << 10) / Math.max(1, text.length())) : text;
    }

    /** A client that has sent everything. */
    private record Sent(byte[] content) implements Request.Client {
        @Override
        public InputStream body() {
            return new ByteArrayInputStream(content);
        }

        @Override
        public boolean isGone() {
            return false;
        }
    }

    /** Frames of a client on a WebSocket: messages in one piece or several, control frames, and damaged ones. */
    static byte[] frames(SplittableRandom random) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = random.nextInt(1, 6); i > 0; i--) {
            String message = random.nextBoolean() ? filled(random) : json(random, 4);
            byte[] content = message.getBytes(StandardCharsets.UTF_8);
            boolean usual = random.nextInt(3) > 0;
            out.write(usual ? 0x81 : random.nextInt(256)); // whole and text
            if (content.length < 126) {
                out.write(0x80 | content.length);
            } else {
                out.writeBytes(new byte[] {(byte) 0xFE, (byte) (content.length >> 8), (byte) content.length});
            }
            out.writeBytes(new byte[4]); // a mask that changes nothing
            out.writeBytes(content);
        }
        byte[] bytes = out.toByteArray();
        if (random.nextInt(4) == 0) {
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        }
        return bytes;
    }
}
