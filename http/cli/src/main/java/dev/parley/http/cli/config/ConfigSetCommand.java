package dev.parley.http.cli.config;

import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.ChangingCommand;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.UnsealOption;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.Confirmation;
import dev.parley.http.cli.shared.terminal.FreeText;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import dev.parley.store.data.LayerPath;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley config set}: proposes the value of one entry. */
@Command(
        name = "set",
        aliases = "put",
        description = "Sets an entry to a JSON value, a string or a secret. Prints the revision of the change.")
public final class ConfigSetCommand extends ChangingCommand {
    @Option(
            names = "--quorum",
            converter = OneLine.class,
            paramLabel = "<votes>",
            description = "How many nodes must accept the change: majority, all or a number. Default: majority.")
    String quorum = "majority";

    @Option(
            names = "--applied",
            converter = OneLine.class,
            paramLabel = "<members>",
            description = "Wait until this many nodes have applied the change: none, majority or all. Default: none.")
    String applied = "none";

    @Option(names = "--string", description = "Store the value as a string, so that it needs no JSON quotes.")
    boolean isString;

    @Option(
            names = "--secret",
            description = "Read a secret from standard input and store it sealed (encrypted). The path must"
                    + " be below <service>/<environment>/.")
    boolean isSecret;

    @Mixin
    UnsealOption unseal = new UnsealOption();

    @Mixin
    ChangeOptions change = new ChangeOptions();

    @Mixin
    Confirmation confirmation = new Confirmation();

    @Mixin
    IfRevision ifRevision = new IfRevision();

    @Option(
            names = "--author",
            converter = OneLine.class,
            paramLabel = "<name>",
            description = "Record this author in the history. Ignored if you are authenticated.")
    String author = "";

    @Option(
            names = "--comment",
            converter = FreeText.class,
            paramLabel = "<text>",
            description = "Record this reason in the history.")
    String comment = "";

    @Parameters(index = "0", paramLabel = "<path>", description = "The path of the entry, such as orders/prod/db/pool.")
    String path = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "<json>",
            description = "The new value, or - for standard input. Default: standard input.")
    String json = "";

    @Override
    public void run() {
        Map<String, String> headers = new HashMap<>(JSON);
        if (!author.isEmpty()) {
            headers.put("Parley-Author", author);
        }
        if (change.isDeferred() && !applied.equals("none")) {
            throw usageError("--applied cannot be combined with --stage or --review");
        }
        byte[] value = Sealing.offered(this, terminal, confirmation, path, value());
        var entry = new EntryChange(this, change, path, value);
        NodeAnswer answer = entry.make(
                unseal,
                ifRevision.value(),
                (preview, question) -> confirmation.require(terminal, preview, question),
                () -> store(entry, value, new HashMap<>(headers)));
        if (change.isDeferred()) {
            change.printResult(this, answer);
            return;
        }
        if (needsRelease(entry)) {
            ObjectNode result = entry.asResponseForEntry(answer.json());
            print(result, change.result(result));
            change.noteNextStep(this, result);
        } else {
            change.printResult(this, answer);
        }
        entry.effect().forEach(this::report);
    }

    private boolean needsRelease(EntryChange entry) {
        return change.isDeferred()
                || entry.changesOtherEntries()
                || change.strict().isGiven();
    }

    private NodeAnswer store(EntryChange entry, byte[] value, Map<String, String> headers) {
        if (!entry.changesOtherEntries()) {
            ifRevision.addTo(headers);
        }
        if (needsRelease(entry)) {
            return release(entry, headers);
        }
        try {
            return put(value, headers);
        } catch (CommandFailure failure) {
            throw failure.status() == 400 ? entry.explained(failure) : failure;
        }
    }

    private NodeAnswer put(byte[] value, Map<String, String> headers) {
        String query = "?quorum=" + Percent.encode(quorum) + "&applied=" + Percent.encode(applied)
                + (comment.isEmpty() ? "" : "&comment=" + Percent.encode(comment));
        return send("PUT", "/v1/config/" + Percent.encode(path) + query, value, headers);
    }

    private NodeAnswer release(EntryChange entry, Map<String, String> headers) {
        byte[] body = change.body(entry.release(), comment).toString().getBytes(StandardCharsets.UTF_8);
        String query = "?quorum=" + Percent.encode(quorum)
                + (change.isDeferred() ? "" : "&applied=" + Percent.encode(applied));
        return send("POST", change.url() + query, body, headers);
    }

    private NodeAnswer send(String method, String target, byte[] body, Map<String, String> headers) {
        return unseal.send(target, attempt -> change.send(attempt, url -> ask(method, url, body, headers)));
    }

    private byte[] value() {
        if (isSecret) {
            if (!valueArgument(1, json).isStandardInput()) {
                throw usageError("with --secret, pass the value on standard input, because other users can see"
                        + " the arguments of a command");
            }
            NodeAnswer sealing = Sealing.seal(
                    this, terminal, LayerPath.split(path).map(LayerPath::layer).orElse(""));
            return EntryChange.quoted(sealing.json().path("sealed").asString(""));
        }
        return isString ? TypedText.asJson(this, 1, json) : TypedText.json(this, 1, json);
    }
}
