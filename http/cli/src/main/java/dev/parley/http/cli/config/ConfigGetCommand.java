package dev.parley.http.cli.config;

import dev.parley.coordination.config.layer.ReaderWarnings;
import dev.parley.http.cli.config.files.OpenedSecrets;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.NothingFound;
import dev.parley.http.cli.shared.client.ProfileOption;
import dev.parley.http.cli.shared.request.ConfigNames;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code parley config get}: prints one entry, a prefix, or the merged layers of an application. */
@Command(
        name = "get",
        description = "Prints a value, a prefix or a service's configuration. Give a path for one JSON"
                + " value, a prefix with --as for all of its entries, or --service for a service's"
                + " merged layers.")
public final class ConfigGetCommand extends AskingCommand {
    @Option(
            names = "--as",
            converter = OneLine.class,
            paramLabel = "<form>",
            description = "Print the entries in this format: flat, tree (or json), yaml, properties or env. With"
                    + " --service, the format layers prints each layer separately.")
    String as = "";

    @Option(names = "--relative", description = "Omit the prefix from the printed names.")
    boolean relative;

    @Option(
            names = "--service",
            converter = OneLine.class,
            paramLabel = "<service>",
            description = "Print the merged configuration of this service.")
    String application = "";

    @Mixin
    ProfileOption profiles = new ProfileOption();

    @Option(names = "--stale", description = "Read the node's local copy, which may be out of date.")
    boolean stale;

    @Option(
            names = {"--secret", "--open-secrets"},
            description =
                    "Print secrets as plain text: the one at <path>, or all of them with --service or --as env. Requires the permission \"read secret\", and is audited.")
    boolean opensSecret;

    @Option(
            names = "--pointer",
            converter = OneLine.class,
            paramLabel = "<pointer>",
            description = "With --secret, open only this part of an object or list, such as /users/0/password.")
    String pointer = "";

    @Mixin
    SeenBy seenBy = new SeenBy();

    @Parameters(
            arity = "0..1",
            paramLabel = "<path>",
            description = "The path of an entry. With --as, a prefix, which defaults to the whole configuration.")
    String path = "";

    @Override
    public void run() {
        if (opensSecret && application.isEmpty() && !as.equals("env")) {
            printSecret();
            return;
        }
        require(pointer.isEmpty(), "--pointer requires --secret and the path of one entry");
        if (!application.isEmpty()) {
            require(path.isEmpty(), "--service prints a whole service, so it cannot be combined with a path");
            printEntries(
                    profiles.read(this, application, requestedForm(), query() + (opensSecret ? "&secrets=open" : ""))
                            .text());
            return;
        }
        require(profiles.profiles().isEmpty(), "--env requires --service");
        if (!as.isEmpty() || relative) {
            printPrefix();
            return;
        }
        require(!path.isEmpty(), "give the path of an entry, or use --as or --service to print several entries");
        NodeAnswer entry = readEntry();
        if (form.isTable()) {
            print(Endpoint.JSON.createObjectNode().put("path", path).set("value", entry.json()), "");
        } else {
            printText(entry.text());
        }
    }

    private void printPrefix() {
        require(!opensSecret || seenBy.query().isEmpty(), "--secret and --instance together require --service");
        NodeAnswer answer = readPrefix(requestedForm(), path);
        String prefix = relative && !path.isEmpty() && !path.endsWith("/") ? path + "/" : path;
        printEntries(opensSecret ? SealedVariables.opened(this, answer, prefix) : answer.text());
    }

    private void printSecret() {
        require(
                !path.isEmpty()
                        && as.isEmpty()
                        && !relative
                        && profiles.profiles().isEmpty()
                        && seenBy.query().isEmpty(),
                "--secret takes the full path of one entry, such as orders/prod/db/password, without --env, --as, --relative or --instance; to open all secrets, use --service or --as env");
        String query = query() + (pointer.isEmpty() ? "" : "&pointer=" + Percent.encode(pointer));
        JsonNode value;
        try {
            value = OpenedSecrets.open(this, path, query.replaceFirst("&", "?"));
        } catch (CommandFailure failure) {
            throw failure.type().equals("no-such-path") ? withSpellingHint(failure) : failure;
        }
        printText(value.isString() && !form.isJson() ? value.stringValue(null) : value.toString());
    }

    private void require(boolean condition, String otherwise) {
        if (!condition) {
            throw usageError(otherwise);
        }
    }

    private String requestedForm() {
        return switch (as) {
            case "" -> "flat";
            case "json" -> "tree";
            default -> as;
        };
    }

    private String query() {
        return (stale ? "&consistency=stale" : "") + seenBy.query();
    }

    /** The names are other users' text. These formats read the escapes back, except for an env file, whose names are plain. */
    private void printEntries(String body) {
        if (as.equals("env") && !opensSecret) {
            SealedVariables.requireNone(body);
        }
        if (terminal.isOutTerminal() && !as.equals("env")) {
            terminal.printDocument(body);
        } else {
            printText(body);
        }
    }

    private void printText(String body) {
        terminal.rawOut().print(body.endsWith("\n") ? body : body + "\n");
        terminal.out().flush();
        if (as.equals("env") && !form.isJson()) {
            ReaderWarnings.ofEnvFile(body).forEach(warning -> terminal.err().println("warning: " + warning));
        }
    }

    private NodeAnswer readEntry() {
        try {
            return get("/v1/config/" + Percent.encode(path) + query().replaceFirst("&", "?"));
        } catch (CommandFailure failure) {
            if (failure.status() != 404) {
                throw failure;
            }
            String below = path.endsWith("/") ? path : path + "/";
            int entries = readPrefix("flat", below).json().size();
            throw entries == 0
                    ? withSpellingHint(failure)
                    : failure.withMessage("nothing is stored at " + path + " itself; to print the entries below it ("
                            + entries + "), run: parley config get " + below + " --as tree");
        }
    }

    private CommandFailure withSpellingHint(CommandFailure notFound) {
        return PathHints.read(this, path)
                // With --pointer, the entry may exist and only lack that part.
                .filter(hints -> !hints.entries().has(hints.entry()))
                .flatMap(PathHints::storedElsewhere)
                .map(notFound::withMessage)
                .orElseGet(() -> opensSecret ? notFound : NothingFound.ENTRY.explain(notFound, path, terminal));
    }

    private NodeAnswer readPrefix(String as, String prefix) {
        ConfigNames.refuseUnmatchedStar(this, prefix);
        return get("/v1/config?as=" + Percent.encode(as) + "&prefix=" + Percent.encode(prefix)
                + (relative ? "&relative=true" : "") + query());
    }
}
