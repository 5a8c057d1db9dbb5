package dev.parley.http.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerStack;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.ProfileEffect;
import dev.parley.coordination.config.layer.ProgramForm;
import dev.parley.coordination.config.layer.Scalar;
import dev.parley.store.data.Bytes;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** For random layers, all forms say the same about each name, unless the {@link DeliveryCheck} of a plan names the entry. */
@Tag("slow")
final class FormsPropertyTest {
    private static final List<String> KEYS = List.of("db", "DB", "log", "max-size", "maxSize", "MAX_SIZE", "port", "a");
    private static final List<String> SEPARATORS = List.of("/", "/", "/", ".", "_");
    private static final List<String> VALUES =
            List.of("%d", "%d", "\"v%d\"", "null", "[%d]", "[%d,{\"a\":true}]", "{\"port\":%d}");
    private static final int ROUNDS = 1_500;

    private final Random random = new Random(47);

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private ConfigLayer layer(int rank) {
        Map<String, Bytes> entries = new TreeMap<>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            String path = pick(KEYS) + (random.nextInt(4) > 0 ? pick(SEPARATORS) + pick(KEYS) : "");
            if (entries.keySet().stream()
                    .noneMatch(other -> other.startsWith(path + "/") || path.startsWith(other + "/"))) {
                String value = random.nextInt(200) == 0 ? "\"\\u0000\"" : pick(VALUES);
                entries.put(path, Bytes.utf8(value.formatted(random.nextInt(1_000))));
            }
        }
        return new ConfigLayer("app/" + rank + "/", entries);
    }

    @Test
    void allFormsAgreeExceptForNamedClashesAndRunAcceptsWhatHasNoProblem() throws IOException {
        var run = new ProgramConfigParser(
                TestRun.options(List.of("app", "--instance", "c", "--", "true")), Set.of(), StandardCharsets.UTF_8);
        int silent = 0;
        int undeliverable = 0;
        for (int round = 0; round < ROUNDS; round++) {
            List<ConfigLayer> layers =
                    IntStream.range(0, 3).mapToObj(this::layer).toList();
            String answer = Bytes.wrap(new LayerStack(1, layers).toJson()).utf8();
            MergedConfig merged = MergedConfig.of(layers);
            ProfileEffect plan = ProfileEffect.between(MergedConfig.of(List.of()), merged);
            ProgramInput input = run.parse(answer).input();
            assertEquals(plan.problems(), input.problem().stream().toList(), answer);
            if (plan.problems().isEmpty()) {
                compareForms(layers, input.variables(), plan.warnings(), answer);
                silent += plan.warnings().isEmpty() ? 1 : 0;
            } else {
                undeliverable++;
            }
        }
        assertTrue(
                silent > ROUNDS / 4 && silent < ROUNDS * 3 / 4 && undeliverable > 0,
                silent + " silent, " + undeliverable + " undeliverable");
    }

    private static void compareForms(
            List<ConfigLayer> layers, Map<String, String> environment, List<String> warnings, String context)
            throws IOException {
        MergedConfig merged = MergedConfig.of(layers);
        Map<String, String> flat = readNested(ProgramForm.FLAT, merged);
        Map<String, String> tree = readNested(ProgramForm.TREE, merged);
        Properties properties = readLines(ProgramForm.PROPERTIES, merged);
        Properties env = readLines(ProgramForm.ENV, merged);
        assertEquals(tree, readNested(ProgramForm.YAML, merged), context);
        assertTrue(
                flat.entrySet().containsAll(tree.entrySet())
                        && relaxed(flat.keySet()).containsAll(relaxed(properties.stringPropertyNames())),
                context);
        for (Scalar scalar : merged.scalars()) {
            Pattern entry = Pattern.compile(Pattern.quote(scalar.path()) + "[ /]");
            if (warnings.stream().noneMatch(entry.asPredicate())) {
                String name = scalar.name();
                String variable = name.replace("]", "").replaceAll("\\W", "_").toUpperCase(Locale.ROOT);
                assertEquals(
                        Collections.nCopies(5, flat.get(name)),
                        Arrays.asList(
                                tree.get(name),
                                properties.get(name),
                                env.get(variable),
                                environment.get(variable),
                                asSpringBinds(layers, name)),
                        name + " in " + context);
            }
        }
    }

    /** Spring's route serves each layer as a property source, and the client takes the first source that has any spelling of a name. */
    private static String asSpringBinds(List<ConfigLayer> layers, String name) {
        return layers.reversed().stream()
                .flatMap(layer -> MergedConfig.of(List.of(layer)).scalars().stream())
                .filter(scalar -> scalar.name().replaceAll("[-_]", "").equalsIgnoreCase(name.replaceAll("[-_]", "")))
                .findFirst()
                .orElseThrow()
                .text();
    }

    private static List<String> relaxed(Set<String> names) {
        return names.stream()
                .map(name -> name.replaceAll("[-_]", "").toLowerCase(Locale.ROOT))
                .toList();
    }

    private static Properties readLines(ProgramForm form, MergedConfig merged) throws IOException {
        var lines = new Properties();
        lines.load(new StringReader(Bytes.wrap(form.render(merged)).utf8().replace("'", "")));
        return lines;
    }

    private static Map<String, String> readNested(ProgramForm form, MergedConfig merged) {
        Map<String, String> values = new TreeMap<>();
        Map<String, Object> root =
                new Yaml().load(Bytes.wrap(form.render(merged)).utf8());
        root.forEach((key, value) -> flatten(key, value, values));
        return values;
    }

    private static void flatten(String name, Object value, Map<String, String> values) {
        switch (value) {
            case Map<?, ?> map -> map.forEach((key, member) -> flatten(name + "." + key, member, values));
            case List<?> list ->
                IntStream.range(0, list.size()).forEach(i -> flatten(name + "[" + i + "]", list.get(i), values));
            case null, default -> values.put(name, Objects.toString(value, ""));
        }
    }
}
