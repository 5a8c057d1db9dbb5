package dev.parley.stories;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A file of requests and their answers; the README beside the stories says how to read it.
 *
 * @param paragraphs what stands between empty lines
 */
record ApiStory(Path file, List<Paragraph> paragraphs) {
    /** @param line the number of its first line, from 1 */
    record Paragraph(int line, List<String> lines) {
        /** What stands behind this mark: {@code #} for people, {@code @} for the replay, {@code >} sent, {@code <} received. */
        List<String> behind(char mark) {
            return lines.stream()
                    .filter(each -> each.charAt(0) == mark)
                    .map(each -> each.length() < 2 ? "" : each.substring(2))
                    .toList();
        }

        /** What it does, in one line. */
        String title() {
            return Stream.concat(behind('>').stream(), behind('@').stream())
                    .findFirst()
                    .orElse("");
        }

        /** What stands behind each {@code @ name}. */
        Stream<String> options(String name) {
            return behind('@').stream()
                    .filter(option -> option.startsWith(name + " "))
                    .map(option -> option.substring(name.length() + 1));
        }
    }

    static ApiStory read(Path file) throws IOException {
        List<Paragraph> paragraphs = new ArrayList<>();
        List<String> lines = Files.readAllLines(file);
        int from = 0;
        for (int at = 0; at <= lines.size(); at++) {
            if (at == lines.size() || lines.get(at).isEmpty()) {
                if (at > from) {
                    paragraphs.add(new Paragraph(from + 1, lines.subList(from, at)));
                }
                from = at + 1;
            }
        }
        return new ApiStory(file, paragraphs);
    }

    /** Where a paragraph stands, and what it does. */
    String nameOf(Paragraph paragraph) {
        return file + ":" + paragraph.line() + " " + paragraph.title();
    }

    /** The store revision behind which the story begins. */
    long begin() {
        return paragraphs.stream()
                .flatMap(each -> each.options("begin"))
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(file + " has no line @ begin <revision>"));
    }
}
