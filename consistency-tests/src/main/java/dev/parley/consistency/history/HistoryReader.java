package dev.parley.consistency.history;

import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import dev.parley.consistency.json.JsonSyntaxException;
import dev.parley.consistency.text.InputText;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * Reads histories in JSON lines: one event a line, in the order of real time. Blank lines are ignored.
 */
public final class HistoryReader {
    private static final int QUOTED_MAX = 60;

    private HistoryReader() {}

    /**
     * Reads a file, which is decompressed when its name ends in {@code .gz}.
     *
     * @throws MalformedHistoryException when the file cannot be read, a line is not an event, or an event lacks a {@linkplain
     *     RequiredFields required field}
     */
    public static History read(Path file) {
        try (InputStream raw = Files.newInputStream(file);
                InputStream in = file.toString().endsWith(".gz") ? new GZIPInputStream(raw) : raw;
                Reader reader = InputText.open(in)) {
            History history = read(file.toString(), reader);
            RequiredFields.check(history);
            return history;
        } catch (InputText.Undecodable undecodable) {
            throw new MalformedHistoryException(file + ": " + undecodable.getMessage());
        } catch (NoSuchFileException missing) {
            throw new MalformedHistoryException(file + ": the file does not exist");
        } catch (EOFException | ZipException damaged) {
            throw new MalformedHistoryException(file + ": the file is truncated, or is not in gzip format");
        } catch (IOException unreadable) {
            throw new MalformedHistoryException(file + ": the file cannot be read: " + unreadable.getMessage());
        }
    }

    /**
     * Reads the text of a history.
     *
     * @throws MalformedHistoryException when a line is not an event
     */
    public static History parse(String source, String text) {
        try {
            return read(source, new StringReader(text));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static History read(String source, Reader reader) throws IOException {
        List<HistoryEvent> events = new ArrayList<>();
        BufferedReader lines = new BufferedReader(reader);
        int number = 0;
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            number++;
            if (!line.isBlank()) {
                events.add(event(source, number, events.size(), parse(source, number, line)));
            }
        }
        return new History(source, events);
    }

    private static Json parse(String source, int line, String content) {
        try {
            return JsonParser.parse(content);
        } catch (JsonSyntaxException syntax) {
            throw new MalformedHistoryException(source, line, "not JSON: " + syntax.getMessage());
        }
    }

    /**
     * Reads one event from its JSON object.
     *
     * @param line line of the source, from 1, for messages
     * @param position place among the events, from 0
     */
    public static HistoryEvent event(String source, int line, int position, Json json) {
        if (!(json instanceof Json.Obj fields)) {
            throw new MalformedHistoryException(source, line, "an event must be an object, not " + quote(json));
        }
        String process = process(source, line, fields.get("process"));
        String f = fields.get("f").asText();
        if (f.isEmpty() && !process.equals(HistoryEvent.NEMESIS)) {
            throw wrongField(source, line, "f", "the name of an operation", fields.get("f"));
        }
        // Keys are compared as text, so that 7 and "7" are one key.
        String key = fields.get("key").isNull() ? "" : fields.get("key").plainText();
        return new HistoryEvent(
                position,
                line,
                process,
                type(source, line, fields.get("type")),
                f,
                key,
                fields.get("value"),
                fields.get("time").asLong(-1),
                fields);
    }

    private static String process(String source, int line, Json process) {
        if (process instanceof Json.Int || !process.asText().isEmpty()) {
            // Jepsen writes the name with a colon.
            return process.plainText().equals(":nemesis") ? HistoryEvent.NEMESIS : process.plainText();
        }
        throw wrongField(source, line, "process", "a whole number or \"nemesis\"", process);
    }

    private static HistoryEvent.Type type(String source, int line, Json type) {
        for (HistoryEvent.Type known : HistoryEvent.Type.values()) {
            if (known.name().toLowerCase(Locale.ROOT).equals(type.asText())) {
                return known;
            }
        }
        throw wrongField(source, line, "type", "invoke, ok, fail or info", type);
    }

    private static MalformedHistoryException wrongField(
            String source, int line, String name, String expected, Json actual) {
        return new MalformedHistoryException(
                source,
                line,
                "the field " + name + " must be " + expected
                        + (actual.isNull() ? ", but is missing" : ", not " + quote(actual)));
    }

    private static String quote(Json json) {
        String text = json.text();
        return text.length() <= QUOTED_MAX ? text : text.substring(0, QUOTED_MAX - 1) + "…";
    }
}
