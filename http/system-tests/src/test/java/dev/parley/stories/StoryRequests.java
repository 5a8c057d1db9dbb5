package dev.parley.stories;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes the bytes of requests from lines of a story, with what earlier answers brought in its places. */
final class StoryRequests {
    private static final Pattern PLACE = Pattern.compile("\\$\\{(?:(\\d+) (.)|([a-z]+))}");

    private final Map<String, byte[]> kept = new HashMap<>();

    /** @param known the values that stories can use without keeping them first, such as {@code ${node}} */
    StoryRequests(Map<String, String> known) {
        known.forEach((name, value) -> kept.put(name, value.getBytes(StandardCharsets.US_ASCII)));
    }

    /**
     * @param option the name, and where its value is: a JSON pointer, a header, or {@code body}. If the value is a URL, a third word can
     *     select one of its parameters
     */
    void keep(String option, StoryAnswer answer) {
        String[] words = option.split(" ", 3);
        String from = words[1];
        String value = from.startsWith("/")
                ? answer.body().at(from).asString("")
                : from.equals("body")
                        ? answer.body().asString("")
                        : answer.headers().get(from);
        if (words.length == 3) {
            value = value.replaceFirst(".*[?&]" + words[2] + "=([^&]*).*", "$1");
        }
        kept.put(words[0], BodyFormat.bytes(value));
    }

    /** The request line, headers, an empty line and the body; {@code Host} and {@code Content-Length} are added. */
    byte[] of(List<String> lines) {
        int end = lines.contains("") ? lines.indexOf("") : lines.size();
        List<String> headers = lines.subList(1, end);
        byte[] body = filled(lines.subList(Math.min(end + 1, lines.size()), lines.size()));
        var head = new StringBuilder(lines.getFirst());
        if (!lines.getFirst().matches(".* HTTP/\\S+")) {
            head.append(" HTTP/1.1");
        }
        headers.forEach(header -> head.append("\r\n").append(header));
        if (!has(headers, "Host:.*")) {
            head.append("\r\nHost: ${node}");
        }
        if (has(headers, "Transfer-Encoding:.* chunked")) {
            byte[] length = (Integer.toHexString(body.length) + "\r\n").getBytes(StandardCharsets.US_ASCII);
            body = joined(length, body, "\r\n0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        }
        boolean mayHaveBody = body.length > 0 || lines.getFirst().matches("(PUT|POST) .*");
        if (mayHaveBody && !has(headers, "(Content-Length|Transfer-Encoding):.*")) {
            head.append("\r\nContent-Length: ").append(body.length);
        }
        return joined(filled(List.of(head.append("\r\n\r\n").toString())), body);
    }

    private static boolean has(List<String> headers, String pattern) {
        return headers.stream().anyMatch(header -> header.matches(pattern));
    }

    private static byte[] joined(byte[]... parts) {
        var joined = new ByteArrayOutputStream();
        List.of(parts).forEach(joined::writeBytes);
        return joined.toByteArray();
    }

    /** The lines with what was kept, and with a thousand times x where {@code ${1000 x}} stands. */
    byte[] filled(List<String> lines) {
        String text = String.join("\n", lines);
        var filled = new ByteArrayOutputStream();
        Matcher place = PLACE.matcher(text);
        int at = 0;
        while (place.find()) {
            filled.writeBytes(text.substring(at, place.start()).getBytes(StandardCharsets.UTF_8));
            filled.writeBytes(place.group(1) == null ? kept(place.group(3)) : repeated(place));
            at = place.end();
        }
        filled.writeBytes(text.substring(at).getBytes(StandardCharsets.UTF_8));
        return filled.toByteArray();
    }

    private byte[] kept(String name) {
        if (!kept.containsKey(name)) {
            throw new IllegalStateException("No answer brought a " + name + ".");
        }
        return kept.get(name);
    }

    private static byte[] repeated(Matcher place) {
        return place.group(2).repeat(Integer.parseInt(place.group(1))).getBytes(StandardCharsets.UTF_8);
    }
}
