package dev.parley.http.cli.shared.output;

import dev.parley.http.cli.shared.terminal.BaseCommand;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A command that prints what it found in the form that was chosen. */
public abstract class PrintingCommand extends BaseCommand implements Runnable {

    @Mixin
    protected final OutputForm form = new OutputForm();

    /** @param text for people, when no form was chosen */
    protected final void print(JsonNode found, String text) {
        print(found, List.of(text));
    }

    /** @param lines for people, when no form was chosen */
    protected final void print(JsonNode found, List<String> lines) {
        print(found::toString, () -> found, lines);
    }

    /**
     * As the other.
     *
     * @param json as it was answered
     * @param found the same, read
     */
    protected final void print(Supplier<String> json, Supplier<JsonNode> found, List<String> lines) {
        printLines(form.isJson() ? List.of(json.get()) : form.isTable() ? Fields.lines(found.get()) : lines);
    }

    /** As the other, but for people there is a line for each field. */
    protected final void print(Supplier<String> json, Supplier<JsonNode> found) {
        printLines(form.isJson() ? List.of(json.get()) : Fields.lines(found.get()));
    }

    /** Without any lines, the output is one empty line. */
    protected final void printLines(List<String> lines) {
        (lines.isEmpty() ? List.of("") : lines).forEach(terminal.out()::println);
    }

    /** Adds a warning to a result. It also goes to standard error, unless JSON output reserves that stream for a problem. */
    protected final void warn(ObjectNode result, String warning) {
        result.withArrayProperty("warnings").add(warning);
        if (!form.isJson()) {
            terminal.err().println("warning: " + warning);
        }
    }

    /** Prints some items of a list. With JSON each is an object on a line of its own. */
    protected final void print(Iterable<JsonNode> items, Listing listing) {
        boolean isTable = form.isTable() || listing.isForPeople() && terminal.isOutTerminal();
        if (form.isJson()) {
            items.forEach(terminal.out()::println);
        } else if (isTable) {
            // The rows have colors, and their cells are escaped already.
            listing.rows(items, terminal).forEach(terminal.rawOut()::println);
        } else {
            items.forEach(item -> terminal.out().println(listing.line(item)));
        }
    }
}
