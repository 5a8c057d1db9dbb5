package dev.parley.http.cli.shared.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.shared.terminal.BaseCommand;
import dev.parley.http.cli.shared.terminal.StreamKind;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;

/** A command that prints what it found in the form that was chosen. */
public abstract class PrintingCommand extends BaseCommand implements Runnable {

    @Mixin
    protected final OutputForm form = new OutputForm();

    /** @param text for people, when no form was chosen */
    protected final void print(JsonNode found, String text) {
        print(found::toString, () -> found, text);
    }

    /**
     * As the other.
     *
     * @param json as it was answered
     * @param found the same, read
     */
    protected final void print(Supplier<String> json, Supplier<JsonNode> found, String text) {
        terminal.out().println(form.isJson() ? json.get() : form.isTable() ? Fields.text(found.get()) : text);
    }

    /** As the other, but for people there is a line for each field. */
    protected final void print(Supplier<String> json, Supplier<JsonNode> found) {
        terminal.out().println(form.isJson() ? json.get() : Fields.text(found.get()));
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
        boolean isTable =
                form.isTable() || listing.isForPeople() && terminal.bytesOut().kind() == StreamKind.TERMINAL;
        if (form.isJson()) {
            items.forEach(terminal.out()::println);
        } else if (isTable) {
            listing.rows(items, Colors.of(terminal)).forEach(terminal.out()::println);
        } else {
            items.forEach(item -> terminal.out().println(listing.line(item)));
        }
    }
}
