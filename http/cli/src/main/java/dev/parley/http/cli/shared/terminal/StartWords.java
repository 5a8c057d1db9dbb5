package dev.parley.http.cli.shared.terminal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The arguments and the environment of this process as they were typed. Java reads both by the locale. In the locales C and POSIX,
 * and in one that is not installed, it replaces every byte that is not ASCII; cron, systemd and small containers start programs so.
 */
public final class StartWords {
    private static final String REPLACED = "\uFFFD";
    private static final Path PROCESS = Path.of("/proc/self");

    private StartWords() {}

    /**
     * The arguments as typed; empty when one of them is not UTF-8.
     *
     * @param read what Java made of them
     */
    public static Optional<List<String>> arguments(String... read) {
        if (Arrays.stream(read).noneMatch(word -> word.contains(REPLACED))) {
            return Optional.of(List.of(read));
        }
        try {
            return arguments(Files.readAllBytes(PROCESS.resolve("cmdline")), localeCharset(), read);
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    /** @param commandLine the words of the process, each with a zero byte behind it; the last ones are the arguments */
    static Optional<List<String>> arguments(byte[] commandLine, Charset locale, String... read) {
        List<byte[]> words = words(commandLine);
        List<String> typed = new ArrayList<>();
        for (int at = 0; at < read.length; at++) {
            int place = words.size() - read.length + at;
            if (place < 0 || !new String(words.get(place), locale).equals(read[at])) {
                return Optional.empty();
            }
            try {
                typed.add(StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(words.get(place)))
                        .toString());
            } catch (CharacterCodingException otherBytes) {
                return Optional.empty();
            }
        }
        return Optional.of(typed);
    }

    /** @param read what Java made of it */
    public static Map<String, String> environment(Map<String, String> read) {
        if (read.values().stream().noneMatch(value -> value.contains(REPLACED))) {
            return read;
        }
        try {
            return environment(Files.readAllBytes(PROCESS.resolve("environ")));
        } catch (IOException unknown) {
            return read;
        }
    }

    static Map<String, String> environment(byte[] variables) {
        Map<String, String> environment = new HashMap<>();
        for (byte[] variable : words(variables)) {
            String[] parts = new String(variable, StandardCharsets.UTF_8).split("=", 2);
            if (parts.length == 2) {
                environment.putIfAbsent(parts[0], parts[1]);
            }
        }
        return environment;
    }

    private static List<byte[]> words(byte[] bytes) {
        List<byte[]> words = new ArrayList<>();
        int from = 0;
        for (int at = 0; at < bytes.length; at++) {
            if (bytes[at] == 0) {
                words.add(Arrays.copyOfRange(bytes, from, at));
                from = at + 1;
            }
        }
        return words;
    }

    private static Charset localeCharset() {
        String name = System.getProperty("sun.jnu.encoding", "");
        return name.isEmpty() || !Charset.isSupported(name) ? Charset.defaultCharset() : Charset.forName(name);
    }
}
