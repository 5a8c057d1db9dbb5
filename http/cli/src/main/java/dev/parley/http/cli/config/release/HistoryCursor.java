package dev.parley.http.cli.config.release;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Walks through the history of a path or prefix, newest first, and fetches further pages as they are needed. */
public final class HistoryCursor {
    static final String PAGES = "/v1/config-history?limit=100";

    private final AskingCommand command;
    private final String target;
    private final Instant now;
    private final Deque<JsonNode> items = new ArrayDeque<>();
    private final FallingDates dates = new FallingDates();
    private long next;
    private long completeSince;

    /** @param scope the encoded parameter {@code path} or {@code prefix}, with which the first page was requested */
    HistoryCursor(AskingCommand command, String scope, NodeAnswer firstPage) {
        this.command = command;
        target = PAGES + "&" + scope + (firstPage.header("Parley-Filtered").isPresent() ? "&readable=true" : "");
        now = firstPage.date().orElseGet(Instant::now);
        add(firstPage.json());
    }

    public static HistoryCursor open(AskingCommand command, String scope) {
        return new HistoryCursor(command, scope, command.get(PAGES + "&" + scope));
    }

    private void add(JsonNode page) {
        for (JsonNode item : page.path("items")) {
            items.add(item);
            dates.addOlder(item.path("revision").asLong(0), timeOf(List.of(item)));
        }
        next = page.path("next").asLong(0);
        completeSince = page.path("complete_since").asLong(0);
    }

    /** The revision of the next item; 0 at the end of the history. */
    public long revision() {
        while (items.isEmpty() && next > 0) {
            fetchPage();
        }
        return items.isEmpty() ? 0 : items.element().path("revision").asLong(0);
    }

    private void fetchPage() {
        add(command.get(target + "&before=" + next).json());
    }

    /** Call this after a walk back to a time. The dates may fall just beyond the walk's end, so it looks one page further. */
    Optional<String> doubtAbout(Instant time) {
        if (next > 0) {
            fetchPage();
        }
        return dates.doubtAbout(time);
    }

    /** Removes and returns the items of a revision, if they come next. */
    List<JsonNode> take(long revision) {
        List<JsonNode> taken = new ArrayList<>();
        while (!items.isEmpty() && items.element().path("revision").asLong(0) == revision) {
            taken.add(items.remove());
        }
        return taken;
    }

    /** Changes before this revision may be missing from the history. */
    long completeSince() {
        return completeSince;
    }

    /**
     * Counts an age back from the node's time, because the times in the history do not come from this machine's clock.
     *
     * @param rule begins the message for a malformed argument
     */
    Instant resolve(String time, String rule) {
        Instant resolved = TimeArgument.parse(time, now, ZoneId.systemDefault())
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE, rule + " " + TimeArgument.FORMS + ", but was '" + time + "'"));
        if (resolved.isAfter(now.plusSeconds(60))) {
            throw new CommandFailure(ExitCode.USAGE, resolved + " is in the future; the node's time is " + now);
        }
        return resolved;
    }

    static Instant timeOf(List<JsonNode> revision) {
        return Instant.parse(revision.getFirst().path("at").asString(""));
    }
}
