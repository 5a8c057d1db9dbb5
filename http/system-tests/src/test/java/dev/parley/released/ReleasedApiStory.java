package dev.parley.released;

import dev.parley.released.Corrections.Line;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A file of requests and their answers; released/api/README.md says how to read it.
 *
 * @param paragraphs what stands between empty lines
 */
record ReleasedApiStory(Path file, List<Paragraph> paragraphs) {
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

        Paragraph answered(List<String> answer) {
            Stream<String> asked = lines.stream().filter(each -> each.charAt(0) != '<');
            Stream<String> answered = answer.stream().map(each -> each.isEmpty() ? "<" : "< " + each);
            return new Paragraph(line, Stream.concat(asked, answered).toList());
        }
    }

    static ReleasedApiStory read(Path file) {
        List<Paragraph> paragraphs = new ArrayList<>();
        List<Line> lines = Recordings.CORRECTIONS.apply(file);
        int from = 0;
        for (int at = 0; at <= lines.size(); at++) {
            if (at == lines.size() || lines.get(at).text().isEmpty()) {
                if (at > from) {
                    paragraphs.add(new Paragraph(
                            lines.get(from).number(),
                            lines.subList(from, at).stream().map(Line::text).toList()));
                }
                from = at + 1;
            }
        }
        return new ReleasedApiStory(file, paragraphs);
    }

    /** Where a paragraph stands, and what it does. */
    String nameOf(Paragraph paragraph) {
        return Corrections.nameOf(file) + ":" + paragraph.line() + " " + paragraph.title();
    }

    void write(Function<Paragraph, Paragraph> change) throws IOException {
        List<String> texts = paragraphs.stream()
                .map(each -> String.join("\n", change.apply(each).lines()))
                .toList();
        Files.writeString(file, String.join("\n\n", texts) + "\n");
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
