package dev.parley.http.cli.audit;

import dev.parley.http.audit.AuditText;
import dev.parley.http.audit.LegacySentences;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Durations;
import dev.parley.http.message.Percent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code parley audit search}: merges the newest matching entries of all members' audit logs. */
@Command(
        name = "search",
        description = "Searches the audit logs of all nodes of a running cluster, and prints the newest matches, oldest"
                + " first. Needs the permissions \"read access *\" and \"read cluster\". Exits with 1 if a node's log"
                + " could not be searched in full.")
final class AuditSearchCommand extends AskingCommand {
    private static final int PAGE_ENTRIES_MIN = 100;
    private static final int PAGE_ENTRIES_MAX = 1_000;
    private static final String POSSIBLE = "possible_match";

    @Parameters(
            arity = "0..1",
            paramLabel = "<text>",
            description = "Show only entries that contain this text, such as a service, a path or \"review 12\".")
    String text = "";

    @Option(names = "--user", paramLabel = "<name>", description = "Show only this user's requests.")
    String user = "";

    @Option(
            names = "--refused",
            description =
                    "Show only requests that lacked valid credentials or a permission, or that a protection or freeze refused.")
    boolean refused;

    @Option(
            names = "--since",
            paramLabel = "<duration>",
            description = "Show only entries from this period before now, such as 1h.")
    String since = "";

    @Option(
            names = "--every-read",
            description = "List every read. By default, a user's identical reads within a minute share one line.")
    boolean everyRead;

    @Option(names = "--limit", paramLabel = "<count>", description = "Show at most this many entries. Default: 100.")
    int limit = 100;

    private final List<String> gaps = new ArrayList<>();

    @Override
    public void run() {
        requireCount("--limit", limit);
        Instant start = start();
        List<JsonNode> entries = new ArrayList<>();
        for (JsonNode member :
                get("/v1/members?all=true&consistency=stale").json().path("members")) {
            entries.addAll(search(member.path("id").asString(""), start).reversed());
        }
        removeCopies(entries);
        entries.sort(Comparator.comparing(entry -> entry.path("time").asString("")));
        // The limit drops possible matches first, so that they never displace a certain match.
        Set<JsonNode> leftOut = entries.stream()
                .sorted(Comparator.comparing((JsonNode entry) -> !entry.has(POSSIBLE)))
                .limit(Math.max(0, entries.size() - limit))
                .collect(Collectors.toSet());
        List<JsonNode> shown =
                entries.stream().filter(entry -> !leftOut.contains(entry)).toList();
        print(
                shown,
                Listing.lines(
                        AuditSearchCommand::line, "time", "node", "user", "address", "sentence", "repeats", "comment"));
        if (hasPossibleMatch(shown)) {
            note("Some entries are only possible matches, because they do not list all names of their request.");
        }
        if (!leftOut.isEmpty()) {
            note((hasPossibleMatch(leftOut) ? "Possible matches or older entries" : "Older entries")
                    + " were left out. To see them, raise --limit.");
        }
        if (!gaps.isEmpty()) {
            throw new CommandFailure(ExitCode.FAILED, "the list is incomplete: " + String.join("; ", gaps));
        }
        if (entries.isEmpty()) {
            note("No entry matches.");
        }
    }

    private static boolean hasPossibleMatch(Collection<JsonNode> entries) {
        return entries.stream().anyMatch(entry -> entry.has(POSSIBLE));
    }

    private Instant start() {
        if (since.isEmpty()) {
            return Instant.MIN;
        }
        return Instant.now()
                .minus(Durations.parse(since)
                        .orElseThrow(() -> new CommandFailure(
                                ExitCode.USAGE, "--since must be a duration such as 30m or 24h, was " + since)));
    }

    /** Every node records the cluster's events. */
    private static void removeCopies(List<JsonNode> entries) {
        Set<List<JsonNode>> seen = new HashSet<>();
        entries.removeIf(entry -> entry.has("event") && !seen.add(List.of(entry.path("event"), entry.path("time"))));
    }

    /** Returns the newest entries first, with at least one more certain match than the limit if the log has them. */
    private List<JsonNode> search(String node, Instant start) {
        List<JsonNode> found = new ArrayList<>();
        String path = "/v1/members/" + Percent.encodeName(node) + "/audit?limit="
                + Math.clamp(limit + 1L, PAGE_ENTRIES_MIN, PAGE_ENTRIES_MAX)
                + (text.isEmpty() ? "" : "&text=" + Percent.encode(text))
                + (user.isEmpty() ? "" : "&user=" + Percent.encode(user))
                + (refused ? "&refused=true" : "");
        int possible = 0;
        long damaged = 0;
        boolean isPastStart = false;
        try {
            JsonNode page = null;
            do {
                page = page(
                        page == null
                                ? path
                                : path + "&before=" + page.path("next").asString(""));
                for (JsonNode entry : page.path("entries")) {
                    if (Instant.parse(entry.path("time").asString("")).isBefore(start)) {
                        isPastStart |= !entry.has("event"); // a node that has fallen behind records an event late
                    } else if (!entry.has(POSSIBLE)) {
                        found.add(LegacySentences.complete(entry));
                    } else if (possible <= limit) {
                        found.add(entry);
                        possible++;
                    }
                }
                damaged += page.path("damaged").asLong(0);
            } while (page.path("more").asBoolean(false) && found.size() - possible <= limit && !isPastStart);
        } catch (CommandFailure failure) {
            if (failure.status() == 401 || failure.status() == 403) {
                throw failure;
            }
            gaps.add("the log of node " + node + " could not be read (" + failure.getMessage() + ")");
        }
        if (damaged > 0) {
            gaps.add("the log of node " + node + " has damaged lines (check it with parley audit verify)");
        }
        return found;
    }

    private JsonNode page(String path) {
        return get(everyRead ? path : path + "&fold=true").json();
    }

    /** An entry as people read it. */
    static String line(JsonNode entry) {
        String start =
                entry.path("time").asString("") + " " + entry.path("node").asString("") + " ";
        if (entry.has("dropped")) {
            return AuditText.oneLine(start + "- Requests that the node could not record: " + entry.path("dropped"));
        }
        String user = entry.path("user").asString("");
        return AuditText.oneLine(start + (user.isEmpty() ? "-" : user) + " "
                + entry.path("sentence").asString("")
                + (entry.has("repeats") ? " (" + entry.path("repeats") + " times)" : "")
                + (entry.has("comment") ? " " + entry.path("comment") : "")
                + (entry.has(POSSIBLE) ? " (possible match)" : ""));
    }
}
