package dev.parley.consistency.report;

import static dev.parley.consistency.report.Svg.escape;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The markup and the phrases that the parts of a report share. */
@NullMarked
final class Html {
    static final String LEGEND = "<p class=\"legend\"><span class=\"key ok\"></span>ok: it happened "
            + "<span class=\"key fail\"></span>fail: it did not happen "
            + "<span class=\"key info\"></span>info: it may have happened</p>";

    private Html() {}

    /** Both arguments are markup. */
    static String section(String title, String content) {
        return "<section><h2>" + title + "</h2>" + content + "</section>";
    }

    /** Returns a row of {@code th} or {@code td} cells, whose contents are text. */
    static String row(String cell, Object... cells) {
        return Stream.of(cells)
                .map(content -> "<" + cell + ">" + escape(content.toString()))
                .collect(Collectors.joining("", "<tr>", "</tr>"));
    }

    /** Returns a text such as "1 fault" or "1,200 operations". */
    static String counted(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }
}
