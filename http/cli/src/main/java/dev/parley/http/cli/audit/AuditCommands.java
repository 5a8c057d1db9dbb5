package dev.parley.http.cli.audit;

import dev.parley.http.audit.AuditCheck;
import dev.parley.http.audit.AuditCheck.Result;
import dev.parley.http.audit.AuditCheck.Told;
import dev.parley.http.audit.AuditRoot;
import dev.parley.http.audit.AuditText;
import dev.parley.http.audit.LegacySentences;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.output.PrintingCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.VerdictCommand;
import dev.parley.http.message.Percent;
import dev.parley.http.message.Times;
import dev.parley.store.backup.LedgerSnapshot;
import dev.parley.store.data.Malformed;
import dev.parley.store.view.Ledgers;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley audit}: reads and checks the audit logs of nodes. */
public final class AuditCommands {
    private AuditCommands() {}

    public static CommandLine line() {
        return CommandGroup.of(
                "audit",
                "Searches, shows and verifies the nodes' audit logs.",
                new AuditSearchCommand(),
                new Show(),
                new Verify());
    }

    /** @throws CommandFailure when there is none */
    private static List<Path> files(Path directory) {
        try {
            List<Path> files = Files.isDirectory(directory) ? AuditCheck.files(directory) : List.of();
            if (files.isEmpty()) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "there is no audit.log in " + directory
                                + "; a node writes its audit log to <data directory>/audit");
            }
            return files;
        } catch (IOException unreadable) {
            throw FileFailure.of(unreadable);
        }
    }

    @Command(
            name = "show",
            description = "Prints the requests that are recorded in the files of audit logs, one per line.")
    static final class Show extends PrintingCommand {
        @Option(
                names = "--user",
                paramLabel = "<name>",
                description = "Show only this user's requests, including refused ones.")
        String user = "";

        @Parameters(
                arity = "1..*",
                paramLabel = "<directory>",
                description = "The audit directory of each node (<data directory>/audit), or a copy of it.")
        List<Path> directories = List.of();

        @Override
        public void run() {
            Listing requests = Listing.lines(
                    terminal.bytesOut().kind() == StreamKind.TERMINAL ? AuditSearchCommand::line : Show::line,
                    "time",
                    "node",
                    "user",
                    "address",
                    "status",
                    "method",
                    "route",
                    "objects",
                    "sentence",
                    "comment");
            for (Path directory : directories) {
                for (Path file : files(directory)) {
                    try (BufferedReader lines = Files.newBufferedReader(file)) {
                        print(lines.lines().map(Show::read).filter(this::isWanted)::iterator, requests);
                    } catch (UncheckedIOException unreadable) {
                        throw unreadable.getCause() instanceof IOException cause ? FileFailure.of(cause) : unreadable;
                    } catch (IOException unreadable) {
                        throw FileFailure.of(unreadable);
                    }
                }
            }
        }

        private static JsonNode read(String line) {
            return LegacySentences.complete(SharedJson.read(line.getBytes(StandardCharsets.UTF_8)));
        }

        private boolean isWanted(JsonNode line) {
            return line.has("status")
                    && (user.isEmpty() || user.equals(line.path("user").asString("")));
        }

        /** Scripts rely on these fields, so the sentence is left out. */
        private static String line(JsonNode line) {
            String by = line.path("user").asString("");
            List<String> objects = new ArrayList<>();
            line.path("objects").forEach(object -> objects.add(object.asString("")));
            return AuditText.oneLine(String.join(
                            " ",
                            line.path("time").asString(""),
                            line.path("node").asString(""),
                            by.isEmpty() ? "-" : by,
                            line.path("address").asString(""),
                            line.path("status").asString(""),
                            line.path("method").asString(""),
                            line.path("route").asString(""),
                            String.join(", ", objects))
                    + (line.has("comment") ? " " + line.path("comment") : ""));
        }
    }

    @Command(
            name = "verify",
            description =
                    "Checks a node's audit log for tampering. The log is compared with the hashes in the cluster's "
                            + Ledgers.AUDIT_ROOTS + " ledger. Exits with 1 if a line was changed, deleted or added.")
    static final class Verify extends AskingCommand implements VerdictCommand {
        @Option(
                names = "--ledger",
                paramLabel = "<file>",
                description = "Read the hashes from this snapshot of the ledger instead of from the cluster.")
        Optional<Path> ledger = Optional.empty();

        @Parameters(
                paramLabel = "<directory>",
                description = "The node's audit directory (<data directory>/audit), or a copy of it.")
        Path directory = Path.of("");

        @Override
        public String question() {
            return "whether the audit log is intact";
        }

        @Override
        public void decide() {
            List<Path> files = files(directory);
            try {
                String node = AuditCheck.node(files.getLast())
                        .orElseThrow(() -> new CommandFailure(
                                ExitCode.FAILED, files.getLast() + " contains no valid audit record"));
                AuditCheck.Ledger roots = ledger.isPresent()
                        ? visitor -> saved(ledger.get(), node, visitor)
                        : visitor -> asked(node, visitor);
                tell(node, AuditCheck.run(files, roots));
            } catch (IOException unreadable) {
                throw FileFailure.of(unreadable);
            }
        }

        private void asked(String node, Consumer<Told> visitor) {
            String path = "/v1/ledgers/" + Ledgers.AUDIT_ROOTS + "/entries?limit=1000&key=" + Percent.encode(node);
            JsonNode page = get(path).json();
            while (true) {
                for (JsonNode item : page.path("items")) {
                    AuditRoot.in(item.path("value").asString(""))
                            .ifPresent(root -> visitor.accept(
                                    new Told(root, item.path("at").asString(""))));
                }
                if (!page.path("more").asBoolean(false)) {
                    return;
                }
                page = get(path + "&after=" + page.path("next").asLong(0)).json();
            }
        }

        private static void saved(Path file, String node, Consumer<Told> visitor) throws IOException {
            try {
                LedgerSnapshot.verify(LedgerSnapshot.of(file), entry -> {
                    if (entry.key().toString().equals(node)) {
                        AuditRoot.in(entry.value().utf8())
                                .ifPresent(root -> visitor.accept(new Told(root, Times.format(entry.atMillis()))));
                    }
                });
            } catch (Malformed damaged) {
                throw new CommandFailure(
                        ExitCode.FAILED, file + " is not a valid ledger snapshot: " + damaged.getMessage());
            }
        }

        private void tell(String node, Result result) {
            ObjectNode json = Endpoint.JSON.createObjectNode().put("node", node);
            json.put("from", result.from()).put("until", result.until());
            json.put("lines", result.lines()).put("proven", result.proven());
            result.findings().forEach(json.putArray("findings")::add);
            boolean isSound = result.findings().isEmpty();
            print(
                    json,
                    isSound
                            ? List.of(
                                    "sound: " + result.lines() + " lines of " + node + " from " + result.from() + " to "
                                            + result.until() + ", " + result.proven() + " of them proven by the ledger")
                            : result.findings());
            if (!isSound) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "the audit log of " + node + " has been altered"
                                + (result.until().isEmpty() ? "" : "; it is intact up to " + result.until()));
            }
        }
    }
}
