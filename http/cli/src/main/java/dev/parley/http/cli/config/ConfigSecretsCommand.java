package dev.parley.http.cli.config;

import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.secret.SealedText;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.request.ConfigNames;
import dev.parley.http.cli.shared.request.ReadableListing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FreeText;
import dev.parley.http.message.Percent;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.LayerPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley config secrets}: shows which secrets need which key, and moves them to the current key. */
@Command(
        name = "secrets",
        description =
                "Lists the stored secrets and their encryption keys. To print a secret itself, use parley config get"
                        + " --secret.")
public final class ConfigSecretsCommand extends AskingCommand {
    /** A node that lacks the new key votes against the change, so a unanimous vote keeps the secret usable. */
    private static final String UNANIMOUS = "?quorum=all";

    @Option(
            names = "--reseal",
            description = "Seal the secrets again with the current key, which is the first key in the node's key file.")
    boolean reseals;

    @Option(
            names = "--comment",
            converter = FreeText.class,
            paramLabel = "<text>",
            description = "With --reseal, record this reason in the history.")
    String comment = "resealed";

    @Mixin
    ChangeOptions change = new ChangeOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "<prefix>",
            description =
                    "Include only the secrets with this prefix. Default: all secrets, including the URLs of hooks and"
                            + " the client secrets of issuers.")
    String prefix = "";

    @Override
    public void run() {
        List<String> failures = new ArrayList<>();
        if (change.isDeferred()) {
            resealTogether();
            failures.addAll(resealCredentials());
        } else {
            if (reseals) {
                failures.addAll(resealAll());
                failures.addAll(resealCredentials());
            }
            printSecrets();
        }
        if (reseals) {
            secrets().path("pending").forEach(secret -> failures.add(pendingFailure(secret)));
        }
        if (!failures.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "some secrets were not resealed, so do not remove their encryption keys yet",
                    failures);
        }
    }

    private void printSecrets() {
        JsonNode list = secrets();
        ArrayNode rows = Endpoint.JSON.createArrayNode();
        list.path("items").forEach(rows::add);
        list.path("pending").forEach(rows::add);
        list.path("credentials").forEach(rows::add);
        print(rows, Listing.table(ConfigSecretsCommand::line, "path", "keys", "state", "staged", "problem"));
        if (!reseals) {
            hiddenCredentials(list).ifPresent(this::note);
            list.path("pending").forEach(secret -> note(pendingFailure(secret)));
        }
    }

    /** The node's listing, with a state for each entry and credential. */
    private JsonNode secrets() {
        ConfigNames.refuseUnmatchedStar(this, prefix);
        String target = "/v1/config-secrets?prefix=" + Percent.encode(prefix);
        // After resealing only a part of the secrets, the user could remove a key that is still needed.
        NodeAnswer answer = reseals ? get(target) : ReadableListing.request(form, target, this::get);
        answer.header("Parley-Filtered").ifPresent(filtered -> note(ReadableListing.PARTIAL));
        JsonNode list = answer.json();
        JsonNode currentKey = list.path("keys").path(0);
        list.path("items").forEach(secret -> ((ObjectNode) secret).put("state", state(secret, currentKey)));
        for (JsonNode secret : list.path("pending")) {
            ((ObjectNode) secret).put("mod_revision", 0).put("staged", false).put("state", state(secret, currentKey));
        }
        for (JsonNode credential : list.path("credentials")) {
            // Every row has the fields of an entry.
            ((ObjectNode) credential)
                    .put("staged", false)
                    .put(
                            "path",
                            credential.path("kind").asString("") + ":"
                                    + credential.path("name").asString(""))
                    .put("state", credential.path("keys").isEmpty() ? "plain" : state(credential, currentKey));
        }
        return list;
    }

    private static String state(JsonNode secret, JsonNode currentKey) {
        boolean isCurrent = secret.path("keys").valueStream().allMatch(currentKey::equals);
        return secret.has("problem") ? "unopenable" : isCurrent ? "current" : "old-key";
    }

    /** Names the undecided change that holds the secret; empty for a stored secret. */
    private static Optional<String> pendingChange(JsonNode secret) {
        return switch (secret.path("kind").asString("")) {
            case "review" ->
                Optional.of(
                        secret.has("review") ? "review " + secret.path("review").asString("") : "a review");
            case "proposal" -> Optional.of("a proposal");
            default -> Optional.empty();
        };
    }

    /** Resealing would change what the approvers have seen, so the change has to be decided first. */
    private static String pendingFailure(JsonNode secret) {
        String remedy = secret.path("kind").asString("").equals("proposal")
                ? "reseal again once the nodes have voted"
                : secret.has("problem")
                        ? "reject it and request a new one, or put the key back"
                        : "approve it and reseal again, or reject it";
        return secret.path("path").asString("") + ": " + pendingChange(secret).orElse("a change")
                + " still needs another key than the current one; " + remedy;
    }

    private static Optional<String> hiddenCredentials(JsonNode list) {
        return Optional.ofNullable(list.get("hidden_outdated"))
                .map(count -> "hooks or issuers that you may not read still use another key (" + count
                        + "); ask an administrator to reseal them");
    }

    /** Reseals the URLs of hooks and the client secrets of issuers. Returns a line for each that still needs another key. */
    private List<String> resealCredentials() {
        if (!prefix.isEmpty()) {
            return List.of();
        }
        JsonNode list = secrets();
        List<String> failures = new ArrayList<>(hiddenCredentials(list).stream().toList());
        for (JsonNode credential : outdated(list.path("credentials"))) {
            String collection =
                    credential.path("kind").asString("").equals("hook") ? "/v1/hooks/" : "/v1/access/issuers/";
            try {
                ask(
                        "POST",
                        collection + Percent.encodeName(credential.path("name").asString("")) + ":reseal",
                        new byte[0],
                        Map.of("Parley-Comment", Percent.encode(comment)));
            } catch (CommandFailure failure) {
                String line = credential.path("path").asString("") + ": " + failure.getMessage();
                if (credential.path("keys").isEmpty()) {
                    note("still stored as plain text: " + line);
                } else {
                    failures.add(line);
                }
            }
        }
        return failures;
    }

    private static String line(JsonNode secret) {
        String keys = secret.path("keys").valueStream().map(JsonNode::asString).collect(Collectors.joining(","));
        return secret.path("path").asString("") + "  " + keys + "  "
                + secret.path("state").asString("") + (secret.path("staged").asBoolean(false) ? "  in a roll-out" : "")
                + pendingChange(secret).map(change -> "  in " + change).orElse("")
                + (secret.has("problem") ? "  " + secret.path("problem").asString("") : "");
    }

    /** Each entry is a change of its own, so an interrupted run can simply be repeated. Returns a line for each entry that failed. */
    private List<String> resealAll() {
        List<JsonNode> outdated = outdated(secrets().path("items"));
        List<String> failures = new ArrayList<>();
        for (JsonNode secret : outdated) {
            try {
                resealed(secret).ifPresent(value -> store(secret, value));
            } catch (CommandFailure failure) {
                boolean concernsEntry =
                        failure.exitCode() == ExitCode.FAILED || failure.type().equals("key-missing");
                String line = secret.path("path").asString("") + ": " + failure.getMessage();
                if (!concernsEntry) {
                    throw failure.withMessage("resealing stopped at " + line);
                }
                failures.add(line);
            }
        }
        if (failures.size() < outdated.size() && !form.isJson()) {
            terminal.err()
                    .println("resealed " + (outdated.size() - failures.size()) + " of " + outdated.size()
                            + "; if your files contain these secrets, copy their new text from parley config get");
        }
        return failures;
    }

    /** Reseals all entries in one change, because the first of several reviews of a layer would outdate the others. */
    private void resealTogether() {
        if (!reseals) {
            throw new CommandFailure(ExitCode.USAGE, "--review and --stage require --reseal");
        }
        ObjectNode release = Endpoint.JSON.createObjectNode();
        long revision = Long.parseLong(get("/v1/config-secrets?prefix=" + Percent.encode(prefix))
                .header("Parley-Revision")
                .orElse("0"));
        ArrayNode unchanged =
                release.putObject("unchanged").put("since", revision).putArray("prefixes");
        ArrayNode changes = release.putArray("changes");
        Set<String> layers = new TreeSet<>();
        for (JsonNode secret : outdated(secrets().path("items"))) {
            String path = secret.path("path").asString("");
            try {
                resealed(secret).ifPresent(value -> changes.add(ChangeOptions.entry(path, value.unsafeArray())));
            } catch (CommandFailure failure) {
                throw failure.withContext("nothing was resealed because of " + path + ": ");
            }
            LayerPath.split(path).map(LayerPath::layer).ifPresent(layers::add);
        }
        if (changes.isEmpty()) {
            note("all stored secrets of the configuration already use the current key");
            return;
        }
        layers.forEach(unchanged::add);
        change.printResult(
                this,
                change.send(
                        change.url() + UNANIMOUS,
                        url -> post(url, change.body(release, comment), ChangeSource.STORED)));
    }

    /** Oldest first, so that resealing one entry after another keeps the order of their changes. */
    private static List<JsonNode> outdated(JsonNode secrets) {
        return secrets.valueStream()
                .filter(secret -> !secret.path("state").asString("").equals("current"))
                .sorted(Comparator.comparingLong(
                        secret -> secret.path("mod_revision").asLong(0)))
                .toList();
    }

    private Optional<Bytes> resealed(JsonNode secret) {
        if (secret.path("staged").asBoolean(false)) {
            throw new CommandFailure(
                    ExitCode.FAILED, "the value is being rolled out; finish or abort the roll-out first");
        }
        String path = secret.path("path").asString("");
        String layer = LayerPath.split(path)
                .map(LayerPath::layer)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.FAILED,
                        "the entry cannot hold a secret, because it is not below <service>/<environment>/"));
        String entry = path.substring(layer.length());
        JsonNode entries = Sealing.entries(this, layer);
        if (!entries.has(entry)) {
            return Optional.empty(); // The entry was deleted after it was listed.
        }
        // Of two entries with one name the newer one wins, so a rewrite could change what applications get.
        Sealing.overlapping(entries, entry).ifPresent(other -> {
            throw new CommandFailure(ExitCode.FAILED, layer + other + " defines the same name; remove one of the two");
        });
        if (Sealing.sharesVariable(entries, entry)) {
            terminal.err()
                    .println(
                            "warning: " + path
                                    + " becomes the same environment variable as another entry, and resealing counts as a change; check the value of that variable");
        }
        return Optional.of(SealedText.replace(
                Bytes.utf8(entries.path(entry).toString()),
                text -> Sealing.reseal(this, layer, text).json().path("sealed").asString("")));
    }

    private void store(JsonNode secret, Bytes value) {
        Map<String, String> headers = new HashMap<>(jsonFrom(ChangeSource.STORED));
        headers.put("If-Match", "\"" + secret.path("mod_revision") + "\"");
        change.send(
                "/v1/config/" + Percent.encode(secret.path("path").asString("")) + UNANIMOUS + "&comment="
                        + Percent.encode(comment),
                url -> ask("PUT", url, value.unsafeArray(), headers));
    }
}
