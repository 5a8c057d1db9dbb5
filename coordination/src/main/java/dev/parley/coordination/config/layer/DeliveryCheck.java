package dev.parley.coordination.config.layer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Whether programs can be given a merged configuration. The sentences name paths, never values.
 *
 * @param problems why some form cannot be written, or why no process can be started with the variables
 * @param warnings where the forms disagree, or where a form may not mean what the files say
 */
public record DeliveryCheck(List<String> problems, List<String> warnings) {
    /** macOS allows this much for arguments and variables together, and Linux usually twice as much. */
    private static final int ENVIRONMENT_BYTES_MAX = 1 << 20;

    public static DeliveryCheck of(MergedConfig config) {
        return ofAllNames(
                ContestedNames.in(config.definitions()).map(config::only).orElse(config));
    }

    static DeliveryCheck ofAllNames(MergedConfig config) {
        List<String> problems = new ArrayList<>();
        List<Clash> clashes = new ArrayList<>(config.shape().clashes());
        try {
            List<ConfigLine> lines = config.lines();
            var properties = new RelaxedProperties(lines);
            var variables = new ConfigVariables(config.definitions(), lines);
            clashes.addAll(properties.clashes());
            clashes.addAll(variables.clashes());
            // A plan shows only the first warnings, and --strict must see these.
            clashes.addAll(0, NumberKeys.clashes(lines));
            requirePassable(variables.environment());
            properties.text();
        } catch (UnrepresentableConfig problem) {
            problems.add(problem.sentence());
        }
        Stream<String> warnings = Stream.concat(
                clashes.stream().distinct().map(Clash::sentence), NginxDirectives.warnings(config).stream());
        return new DeliveryCheck(problems, warnings.toList());
    }

    private static void requirePassable(Map<String, String> environment) {
        long bytes = 0;
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            // The pointer to each variable counts against the limit too.
            bytes += Long.BYTES
                    + ConfigVariables.requirePassable(variable.getKey(), variable.getValue(), StandardCharsets.UTF_8);
        }
        if (bytes > ENVIRONMENT_BYTES_MAX) {
            throw new UnrepresentableConfig(
                    "The environment variables are larger than 1 MiB in total; use --file.", true);
        }
    }
}
