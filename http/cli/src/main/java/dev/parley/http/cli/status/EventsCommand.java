package dev.parley.http.cli.status;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.output.ColumnListing;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.request.ServerSentEvents;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code parley events}: what has happened in the cluster and on the node that is asked. */
@Command(
        name = "events",
        description = "Lists recent cluster events, such as node departures and process failures. The oldest event"
                + " comes first.")
public final class EventsCommand extends AskingCommand {
    private static final int PAGE_SIZE = 1000;

    @Option(
            names = "--category",
            converter = OneLine.class,
            paramLabel = "<category>",
            description = "Show only the events in this category: cluster, leadership, processes, integrity,"
                    + " system, hooks or queue.")
    String category = "";

    @Option(
            names = {"-f", "--follow"},
            description = "Keep running, and print new events as they happen.")
    boolean follow;

    @Option(names = "--count", paramLabel = "<count>", description = "Exit after this many events.")
    long count = Long.MAX_VALUE;

    @Override
    public void run() {
        requireCount("--count", count);
        Listing listing = ColumnListing.of("at", "node", "name", "data");
        String path = "/v1/events?limit=" + PAGE_SIZE
                + (category.isEmpty() ? "" : "&category=" + Percent.encode(category.toLowerCase(Locale.ROOT)));
        if (follow) {
            ServerSentEvents.read(endpoint, terminal, path, count, event -> print(List.of(event), listing));
            return;
        }
        long left = count;
        String after = "";
        List<JsonNode> events;
        do {
            JsonNode page = get(path + after).json();
            events = page.path("events").valueStream().limit(left).toList();
            print(events, listing);
            left -= events.size();
            after = "&after=" + Percent.encode(page.path("next").asString(""));
        } while (events.size() == PAGE_SIZE);
    }
}
