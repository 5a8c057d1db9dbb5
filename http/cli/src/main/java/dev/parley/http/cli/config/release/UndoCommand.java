package dev.parley.http.cli.config.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Strings;
import dev.parley.http.cli.config.files.JsonValues;
import dev.parley.http.cli.config.release.ReleasePlan.Difference;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.request.ReadableListing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.store.data.Limits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley config undo}. */
@Command(
        name = "undo",
        description =
                "Reverts one release and keeps all other changes. Fails if one of its entries has been changed again since. Prints the revision of the new release.")
public final class UndoCommand extends RevertingCommand {
    @Parameters(
            paramLabel = "<revision>",
            description = "The revision of the release, as parley config history shows it.")
    long revision;

    @Option(
            names = "--prefix",
            paramLabel = "<prefix>",
            description =
                    "Revert only the paths with this prefix, such as orders/. Default: all paths that you may read.")
    String prefix = "";

    @Override
    public void run() {
        requireCount("the revision", revision);
        List<String> paths = releasedPaths();
        String common = paths.stream().reduce(Strings::commonPrefix).orElseThrow();
        String diffs = "/v1/config-diff?prefix=" + Endpoint.encode(common) + "&from=";
        JsonNode release = ReadableListing.request(form, diffs + (revision - 1) + "&to=" + revision, this::get)
                .json();
        JsonNode later =
                ReadableListing.request(form, diffs + revision, this::get).json();
        List<String> guarded = paths.size() <= Limits.UNCHANGED_PREFIXES_MAX ? paths : List.of(common);
        revert(
                ReleasePlan.ofEntries(later.path("to").asLong(), guarded, stillInEffect(reversed(release), later)),
                "Undo revision " + revision);
    }

    private List<String> releasedPaths() {
        NodeAnswer page = ReadableListing.request(
                form,
                "/v1/config-history?limit=1&before=" + (revision + 1) + "&prefix=" + Endpoint.encode(prefix),
                this::get);
        List<JsonNode> items = page.json()
                .path("items")
                .valueStream()
                .filter(item -> item.path("revision").asLong() == revision)
                .toList();
        if (items.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    rolloutAdvice(Long.toString(revision))
                            .map(advice -> revision + " is the id of a roll-out" + advice)
                            .orElse("revision " + revision + " changed no entry"
                                    + (prefix.isEmpty() ? "" : " below " + prefix)
                                    + " that you may read; parley config history lists the releases"));
        }
        if (items.getFirst().has("rollout")) {
            String id = items.getFirst().path("rollout").asText();
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "revision " + revision + " is a step of roll-out " + id
                            + rolloutAdvice(id).orElse("; undo the revision at which the roll-out finished"));
        }
        if (page.header("Parley-Filtered").isPresent()) {
            warn("if the release also changed paths that you may not read, those keep their values");
        }
        return items.stream().map(item -> item.path("path").asText()).toList();
    }

    /** Says how to revert a roll-out, as the end of a sentence. Empty if the user can see no such roll-out. */
    private Optional<String> rolloutAdvice(String id) {
        try {
            JsonNode rollout = get("/v1/config-rollouts/" + id).json();
            return Optional.of(
                    switch (rollout.path("state").asText()) {
                        case "finished" ->
                            ", which has finished; to revert its release, run: parley config undo "
                                    + rollout.path("revision") + (prefix.isEmpty() ? "" : " --prefix " + prefix);
                        case "running", "paused" ->
                            ", which is still under way; to revert it, run: parley config rollout abort " + id;
                        default -> ", which has already been reverted";
                    });
        } catch (CommandFailure unknown) {
            return Optional.empty();
        }
    }

    /** Leaves out the entries that already have their earlier value again, so that a second run changes nothing. */
    private List<Difference> stillInEffect(List<Difference> reverts, JsonNode later) {
        Map<String, JsonNode> current = new HashMap<>();
        later.path("changes").forEach(change -> current.put(change.path("path").asText(), change.path("to")));
        List<Difference> remaining = new ArrayList<>();
        for (Difference revert : reverts) {
            JsonNode value = current.getOrDefault(revert.path(), revert.from());
            if (JsonValues.same(value, revert.from())) {
                remaining.add(revert);
            } else if (!JsonValues.same(value, revert.to())) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        revert.path() + " was changed again after revision " + revision
                                + "; undo the later release first, or discard that change with: parley config rollback "
                                + revert.path() + " " + (revision - 1));
            }
        }
        return remaining;
    }
}
