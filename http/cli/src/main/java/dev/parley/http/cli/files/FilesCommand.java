package dev.parley.http.cli.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.cli.client.AskingCommand;
import dev.parley.http.cli.client.Endpoint;
import dev.parley.http.cli.client.NodeAnswer;
import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.OneLine;
import dev.parley.http.cli.console.Terminal;
import dev.parley.http.cli.files.format.FileFormat;
import dev.parley.http.node.config.ConfigException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** What {@code plan} and {@code apply} share: their options, the comparison, and the wording of a node's refusal. */
abstract class FilesCommand extends AskingCommand {
    static final String RELEASES = "/v1/config-releases";

    @Option(
            names = {"--profiles", "--profile"},
            split = ",",
            converter = OneLine.class,
            paramLabel = "<profile>",
            description = "The profiles that file names may end in, with commas: prod makes orders-prod.yml a profile"
                    + " of orders.")
    List<String> profiles = new ArrayList<>();

    @Option(
            names = "--to",
            converter = OneLine.class,
            paramLabel = "<prefix>",
            description = "Puts one file below this prefix instead of into a layer; / is the root.")
    Optional<String> to = Optional.empty();

    @Option(names = "--prune", description = "Deletes the entries that the files lack, except sealed ones.")
    boolean prune;

    @Parameters(
            arity = "1..*",
            paramLabel = "<file>",
            description = "YAML, properties, env, JSON or TOML files, or a directory of them.")
    List<Path> arguments = new ArrayList<>();

    @Spec
    CommandSpec spec = CommandSpec.create();

    private final Set<String> warnings = new LinkedHashSet<>();
    private List<String> skipped = List.of();

    FilesCommand(Terminal terminal) {
        super(terminal);
    }

    /** Parses all files before the first request, then reads all their layers at one revision. */
    final FilePlan plan() {
        List<LayerDiff> diffs = new ArrayList<>();
        Optional<Long> revision = Optional.empty();
        for (FileLayer layer : readFiles()) {
            NodeAnswer answer = get("/v1/config?prefix=" + Endpoint.encode(layer.prefix())
                    + revision.map(first -> "&revision=" + first).orElse(""));
            revision = revision.or(() -> Optional.of(revisionOf(answer)));
            Map<String, JsonNode> entries = new HashMap<>();
            answer.json()
                    .properties()
                    .forEach(entry ->
                            entries.put(entry.getKey().substring(layer.prefix().length()), entry.getValue()));
            diffs.add(new LayerDiff(layer, new StoredLayer(entries), prune));
        }
        return new FilePlan(diffs, revision.orElseThrow());
    }

    private static long revisionOf(NodeAnswer answer) {
        return answer.headers()
                .firstValueAsLong("Parley-Revision")
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.FAILED, "the answer has no revision; is it a Parley node that answers?"));
    }

    private List<FileLayer> readFiles() {
        checkOptions();
        FileFinder finder = new FileFinder(arguments);
        skipped = finder.skipped();
        skipped.forEach(name -> note("skipped " + name));
        List<FileLayer> layers = to.isPresent() && !finder.files().isEmpty()
                ? List.of(FileLayers.below(prefix(), finder.files().getFirst(), this::warn))
                : FileLayers.read(finder.files(), profiles, this::warn);
        if (layers.stream().allMatch(FileLayer::isEmpty)) {
            throw new ConfigException("found no file with entries in "
                    + arguments.stream().map(Path::toString).collect(Collectors.joining(", "))
                    + "; files must end in " + FileFormat.extensions() + ", and subdirectories are not searched");
        }
        return layers;
    }

    private void checkOptions() {
        for (String profile : profiles) {
            if (!LayerNames.isProfile(profile)) {
                throw usage("a profile must be " + LayerNames.RULE + ", was '" + profile + "'");
            }
        }
        if (to.isEmpty()) {
            return;
        }
        if (!profiles.isEmpty()) {
            throw usage("--to and --profiles exclude each other");
        }
        if (arguments.size() > 1 || Files.isDirectory(arguments.getFirst())) {
            throw usage("--to takes exactly one file");
        }
        // An unset shell variable in --to "$PREFIX/" must not delete the whole configuration.
        if (prune && prefix().isEmpty()) {
            throw usage("--prune needs a prefix in --to other than the root");
        }
    }

    private String prefix() {
        String given = to.orElseThrow();
        if (given.isEmpty() || given.equals("/")) {
            return "";
        }
        return given.endsWith("/") ? given : given + "/";
    }

    final ParameterException usage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private void warn(String warning) {
        if (warnings.add(warning)) {
            note("warning: " + warning);
        }
    }

    /** With JSON output, standard error is reserved for a problem, and the result carries the notes. */
    final void note(String line) {
        if (!form.isJson()) {
            terminal.err().println(line);
        }
    }

    final ObjectNode json(FilePlan plan) {
        ObjectNode json = PlanReport.json(plan);
        skipped.forEach(json.putArray("skipped")::add);
        warnings.forEach(json.putArray("warnings")::add);
        return json;
    }

    /** Sends a release or roll-out, and rewords a refusal in terms of the files. */
    final NodeAnswer send(String url, ObjectNode body, FilePlan plan) {
        try {
            return post(url, body);
        } catch (CommandFailure failure) {
            throw Refusals.explained(failure, plan);
        }
    }
}
