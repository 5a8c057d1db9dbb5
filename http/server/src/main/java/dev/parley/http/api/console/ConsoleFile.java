package dev.parley.http.api.console;

import dev.parley.http.message.Answer;
import dev.parley.http.message.Request;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.GZIPOutputStream;

/**
 * A file of the console, in the jar.
 *
 * @param type its media type
 * @param plain its bytes
 * @param packed the same, compressed by gzip
 */
record ConsoleFile(String type, Form plain, Form packed) {
    /** The bytes as they are sent, and their checksum, which is the {@code ETag}: the two forms must not be taken for each other. */
    record Form(byte[] bytes, long check) {
        static Form of(byte[] bytes) {
            CRC32C check = new CRC32C();
            check.update(bytes);
            return new Form(bytes, check.getValue());
        }
    }

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");

    /** Without dots, so that no name leads out of the folder. */
    private static final Pattern NAME = Pattern.compile("(?:[a-z0-9-]+/)*[a-z0-9-]+\\.(html|css|js|svg)");

    /** The modules of the YAML library. Only one of its folders has a dot in its name. */
    private static final Pattern YAML_MODULE =
            Pattern.compile("webjars/yaml/((?:[a-z]+/|yaml-1\\.1/){0,4}[A-Za-z-]+\\.js)");

    /** The version must be the one in {@code pom.xml}; {@code ConsoleResourceTest} fails otherwise. */
    private static final String YAML_WEBJAR = "/META-INF/resources/webjars/yaml/2.3.1/browser/";

    private static final Pattern GZIP = Pattern.compile("(?i)\\s*gzip\\s*(?:;\\s*q=(?!0(?:\\.0*)?\\s*$).*)?");

    /** Reads a file. Empty when there is none of this name. */
    static Optional<ConsoleFile> load(String name) {
        var module = YAML_MODULE.matcher(name);
        if (module.matches()) {
            return read(YAML_WEBJAR + module.group(1), "js");
        }
        var known = NAME.matcher(name);
        return known.matches() ? read("/console/" + name, known.group(1)) : Optional.empty();
    }

    private static Optional<ConsoleFile> read(String resource, String extension) {
        try (InputStream in = ConsoleFile.class.getResourceAsStream(resource)) {
            if (in == null) {
                return Optional.empty();
            }
            byte[] content = in.readAllBytes();
            String type = TYPES.getOrDefault(extension, "application/octet-stream");
            return Optional.of(new ConsoleFile(type, Form.of(content), Form.of(gzip(content))));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream(content.length / 3 + 64);
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(content);
        }
        return packed.toByteArray();
    }

    Answer answer(Request request) {
        boolean takesGzip = request.headerLines("Accept-Encoding").stream()
                .flatMap(line -> Stream.of(line.split(",")))
                .anyMatch(coding -> GZIP.matcher(coding).matches());
        Form form = takesGzip ? packed : plain;
        Answer answer = Answer.of(200)
                .etag(form.check())
                .header("Vary", "Accept-Encoding")
                .body(type, form.bytes());
        return takesGzip ? answer.header("Content-Encoding", "gzip") : answer;
    }
}
