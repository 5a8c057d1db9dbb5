package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.config.files.SpringDocuments.Active;
import dev.parley.http.cli.config.files.format.Diagnostics;
import dev.parley.http.node.config.ConfigException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Assigns files and their documents to layers. All entry points throw {@link ConfigException} for a file that cannot be used. */
public final class FileLayers {
    private record Assigned(ConfigFile file, String application, String profile) {
        boolean isProfileFile() {
            return !profile.equals(LayerNames.BASE);
        }
    }

    private static final Comparator<Assigned> WEAKEST_FIRST = Comparator.comparing(Assigned::isProfileFile)
            .thenComparing(assigned -> assigned.file().format());

    /** The files of .NET and of Helm. */
    static final Pattern UNLIKELY_APPLICATION = Pattern.compile("(appsettings|values)([-.].*)?");

    private FileLayers() {}

    /** Reads files that import nothing. */
    public static List<FileLayer> read(List<ConfigFile> files, List<String> profiles, Consumer<String> warnings) {
        return read(files, SpringDocuments.withoutImports(profiles, warnings), warnings);
    }

    /** @return the layers that the files name, even empty ones, sorted by prefix */
    static List<FileLayer> read(List<ConfigFile> files, SpringDocuments documents, Consumer<String> warnings) {
        List<Assigned> assigned = files.stream()
                .map(file -> assign(file, documents.profiles()))
                .sorted(WEAKEST_FIRST)
                .toList();
        requireOrder(assigned);
        Map<String, FileLayer> layers = new TreeMap<>();
        assigned.stream()
                .collect(Collectors.groupingBy(Assigned::application, LinkedHashMap::new, Collectors.toList()))
                .forEach((application, own) -> fill(
                        own,
                        documents,
                        warnings,
                        profile -> layers.computeIfAbsent(LayerNames.prefix(application, profile), FileLayer::new)));
        layers.values().forEach(layer -> layer.dropDuplicateNames(warnings));
        layers.values().forEach(layer -> layer.overrideOtherSpellings(warnings));
        return List.copyOf(layers.values());
    }

    /** Reads one file that imports nothing into the given prefix. */
    public static FileLayer below(String prefix, ConfigFile file, Consumer<String> warnings) {
        return below(prefix, file, SpringDocuments.withoutImports(List.of(), warnings), warnings);
    }

    /** Reads one file into the given prefix, whatever the file's name. */
    static FileLayer below(String prefix, ConfigFile file, SpringDocuments documents, Consumer<String> warnings) {
        Diagnostics diagnostics = new Diagnostics(file.name(), warnings);
        FileLayer layer = new FileLayer(prefix);
        for (Active active : documents.of(file, LayerNames.BASE)) {
            if (active.profiles().isEmpty()) {
                layer.add(active.document().file(), active.document().values());
            } else {
                documents.skip(
                        file,
                        "it is for the environment " + PlanReport.shown(String.join(", ", active.profiles()))
                                + ", and --to names a single prefix",
                        "use --service instead of --to");
            }
        }
        if (!prefix.isEmpty()
                && !layer.isEmpty()
                && layer.values().keySet().stream().allMatch(path -> path.startsWith(prefix))) {
            diagnostics.warn("the file's keys repeat the prefix " + prefix
                    + "; export with --relative, or apply it with --to /");
        }
        return layer;
    }

    private static Assigned assign(ConfigFile file, List<String> profiles) {
        String layer = file.scope().destinationOf(file.name(), file.stem(), profiles);
        return new Assigned(file, LayerNames.applicationOf(layer), LayerNames.profileOf(layer));
    }

    /** Files that share no key are refused too, because a key that only {@code test/shop.yml} has would still reach production. */
    private static void requireOrder(List<Assigned> weakestFirst) {
        Map<String, ConfigFile> previous = new HashMap<>();
        for (Assigned each : weakestFirst) {
            String prefix = LayerNames.prefix(each.application(), each.profile());
            ConfigFile other = previous.put(prefix, each.file());
            if (other != null && !other.differsOnlyInFormat(each.file())) {
                throw new ConfigException(other.path() + " and " + each.file().path() + " would both fill " + prefix
                        + ", and no rule says which one wins; "
                        + (other.directory().equals(each.file().directory())
                                ? "merge them, or skip one with --exclude"
                                : "if their directories are named after environments or services,"
                                        + " pass the parent directory with --folders env or --folders service"));
            }
        }
    }

    /** Adds the files of one application, weakest first, to the layers of their profiles. */
    private static void fill(
            List<Assigned> files,
            SpringDocuments documents,
            Consumer<String> warnings,
            Function<String, FileLayer> layerOf) {
        List<Active> all = new ArrayList<>();
        files.forEach(each -> all.addAll(documents.of(each.file(), each.profile())));
        all.sort(Comparator.comparing(active -> !active.ranksByPosition()));
        DocumentOrder order = new DocumentOrder(warnings);
        for (Active active : all) {
            FileDocument document = active.document();
            Set<String> profiles = active.profiles().isEmpty() ? Set.of(LayerNames.BASE) : active.profiles();
            List<FileLayer> layers = profiles.stream().map(layerOf).toList();
            if (active.ranksByPosition() && !active.profiles().isEmpty()) {
                order.addConditional(document, layers);
            } else if (active.ranksByPosition() && document.file().format().hasProfileDocuments()) {
                order.addUnconditional(document);
            }
            layers.forEach(layer -> layer.add(document.file(), document.values()));
        }
        // An empty file still names its layer, so that --prune can empty the layer.
        files.forEach(each -> layerOf.apply(each.profile()).add(each.file(), List.of()));
    }
}
