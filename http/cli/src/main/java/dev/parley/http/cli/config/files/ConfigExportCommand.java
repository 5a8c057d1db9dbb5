package dev.parley.http.cli.config.files;

import com.google.common.collect.Maps;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.secret.SealedText;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.request.ReadableListing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.cli.shared.terminal.OwnerOnlyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley config export}. */
@Command(
        name = "export",
        description =
                "Writes the configuration and its schemas to files. parley config apply restores them, in this cluster or another one. Prints the revision that was exported.")
public final class ConfigExportCommand extends AskingCommand {
    @Parameters(paramLabel = "<directory>", description = "A new or empty directory.")
    Path directory = Path.of("");

    @Option(
            names = "--service",
            converter = OneLine.class,
            split = ",",
            paramLabel = "<service>",
            description =
                    "Export only these services. For the shared layers, give the name \"application\". Default: everything.")
    List<String> applications = new ArrayList<>();

    @Option(
            names = "--open-secrets",
            description =
                    "Write secrets as plain text, for a cluster with another key or for another tool. Requires the permission \"read secret\", and is audited.")
    boolean opensSecrets;

    private final Map<String, JsonNode> entries = new TreeMap<>();
    private final ExportManifest manifest = ExportManifest.empty();

    @Override
    public void run() {
        try {
            requireEmptyDirectory();
            export();
        } catch (IOException failure) {
            throw new CommandFailure(ExitCode.FAILED, "cannot write the export: " + FileFailure.sentence(failure));
        }
    }

    private void export() throws IOException {
        long revision = readEntries();
        manifest.schemas()
                .putAll(PrefixSchemas.read(this, prefix -> prefixes().stream().anyMatch(prefix::startsWith)));
        ObjectNode result =
                Endpoint.JSON.createObjectNode().put("revision", revision).put("entries", entries.size());
        List<String> warnings = warnings();
        if (opensSecrets) {
            entries.replaceAll((path, value) -> SealedText.occursIn(value) ? open(path, value, revision) : value);
        }
        Map<String, String> files = ExportFiles.of(
                entries,
                prefix -> StoredOrders.read(this, prefix, revision)
                        .map(KeyOrder::of)
                        .orElse(KeyOrder.NONE),
                manifest);
        write(files);
        files.keySet().forEach(result.putArray("files").add(ExportManifest.NAME)::add);
        warnings.forEach(warning -> warn(result, warning));
        print(result, Long.toString(revision));
        note("exported " + ChangeOptions.entries(entries.size()) + " to " + directory);
    }

    private List<String> prefixes() {
        return applications.isEmpty()
                ? List.of("")
                : applications.stream().map(name -> name + "/").toList();
    }

    /** Reads all prefixes at one revision, and returns that revision. */
    private long readEntries() {
        long revision = 0;
        for (String prefix : prefixes()) {
            NodeAnswer answer = read("/v1/config?as=flat" + (revision == 0 ? "" : "&revision=" + revision), prefix);
            JsonNode found = answer.json();
            if (found.isEmpty()) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "there are no entries to export" + (prefix.isEmpty() ? "" : " below " + prefix));
            }
            found.forEachEntry(entries::put);
            revision = revision == 0 ? answer.revision() : revision;
        }
        return revision;
    }

    private NodeAnswer read(String target, String prefix) {
        try {
            return ReadableListing.get(endpoint, terminal, form, target, prefix, "");
        } catch (CommandFailure failure) {
            throw failure.type().equals("answer-too-large")
                    ? failure.withAdvice("Name the services to export with --service.")
                    : failure;
        }
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (entries.values().stream().anyMatch(SealedText::occursIn)) {
            warnings.add(
                    opensSecrets
                            ? "the files contain secrets in plain text; do not commit them"
                            : "the secrets are sealed, so another cluster needs the same config.key-file"
                                    + " (for parley dev and parley cluster, config.key in the data directory); otherwise export with --open-secrets");
        }
        warnings.addAll(LayerEdit.ambiguities(entries));
        return warnings;
    }

    private JsonNode open(String path, JsonNode sealed, long revision) {
        manifest.secrets()
                .addAll(Maps.filterValues(OpenedSecrets.scalars(path, sealed), SealedText::occursIn)
                        .keySet());
        return OpenedSecrets.open(this, path, "?revision=" + revision);
    }

    /** Files from an earlier export would bring deleted layers back. Hidden files, such as {@code .git}, do no harm. */
    private void requireEmptyDirectory() throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> present = Files.list(directory)) {
                if (present.anyMatch(file -> !FileFinder.name(file).startsWith("."))) {
                    throw new CommandFailure(
                            ExitCode.USAGE, directory + " is not empty; export into a new or empty directory");
                }
            }
        }
    }

    private void write(Map<String, String> files) throws IOException {
        Files.createDirectories(directory);
        create(ExportManifest.NAME, ExportManifest.INCOMPLETE);
        for (Map.Entry<String, String> file : files.entrySet()) {
            create(file.getKey(), file.getValue());
        }
        Files.writeString(directory.resolve(ExportManifest.NAME), manifest.text());
    }

    private void create(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.writeString(opensSecrets ? OwnerOnlyFile.create(file) : Files.createFile(file), text);
    }
}
