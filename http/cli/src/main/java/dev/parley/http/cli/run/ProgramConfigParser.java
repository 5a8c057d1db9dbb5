package dev.parley.http.cli.run;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.ConfigVariables;
import dev.parley.coordination.config.layer.LayerStack;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.ProgramForm;
import dev.parley.coordination.config.layer.ReaderWarnings;
import dev.parley.coordination.config.layer.Scalar;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.store.config.Spellings;
import dev.parley.store.merkle.Sha256;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a {@link ProgramConfig} of an answer with {@code as=layers}. It is a pure function.
 *
 * @param presetVariables the names that the program has anyway, and that win over the layers
 * @param charset in which variables are passed to a child
 */
record ProgramConfigParser(RunOptions options, Set<String> presetVariables, Charset charset) {
    private static final Pattern JAVA_PROGRAM = Pattern.compile("\\b(java|mvnw?|gradlew?)( |$)|\\.[jw]ar\\b");

    /** @throws CommandFailure if the text is not such an answer */
    ProgramConfig parse(String answer) {
        LayerStack stack;
        try {
            stack = LayerStack.parse(answer.getBytes(StandardCharsets.UTF_8));
        } catch (IOException malformed) {
            // The parser's message may quote a secret.
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the response contains no configuration layers; check that the endpoint is a Parley node");
        }
        Map<String, String> digests = new HashMap<>();
        for (ConfigLayer layer : stack.layers()) {
            Stream<String> entries = layer.entries().entrySet().stream()
                    .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue().utf8()));
            digests.put(layer.prefix(), digest(entries));
        }
        // Unlike the header Parley-Missing, the layers tell this for the cache too.
        boolean hasOwnEntries = UnknownNames.hasOwnEntries(options, digests.keySet());
        return new ProgramConfig(stack.revision(), Map.copyOf(digests), hasOwnEntries, input(stack.layers()), answer);
    }

    private ProgramInput input(List<ConfigLayer> layers) {
        try {
            MergedConfig merged = MergedConfig.of(layers);
            ProgramInput input = render(merged);
            return options.restartOnRemoval()
                    ? input.withNames(
                            merged.scalars().stream().map(Scalar::name).collect(Collectors.toSet()))
                    : input;
        } catch (UnrepresentableConfig problem) {
            return ProgramInput.unusable(problem.sentence());
        }
    }

    private ProgramInput render(MergedConfig merged) {
        if (options.file().isPresent()) {
            String file = FileForm.of(options.file().get()).orElseThrow().apply(merged);
            return new ProgramInput(
                    digest(Stream.of(file)),
                    Map.of(),
                    file,
                    FileForm.warnings(options.file().get(), file, merged),
                    Optional.empty());
        }
        return options.mode() == UpdateMode.RESTART ? variables(merged) : forProgramThatReadsItself(merged);
    }

    /** Such a program sees every value, and only its commands get variables. Without --check, lacking those is no reason to reject. */
    private ProgramInput forProgramThatReadsItself(MergedConfig merged) {
        String digest = digest(Stream.of(new String(ProgramForm.FLAT.render(merged), StandardCharsets.UTF_8)));
        try {
            ProgramInput input = variables(merged);
            return new ProgramInput(digest, input.variables(), "", input.warnings(), Optional.empty());
        } catch (UnrepresentableConfig problem) {
            if (options.check().isPresent()) {
                throw problem;
            }
            String warning =
                    "the --reload and --ready commands will not receive the configuration as environment variables: "
                            + problem.sentence();
            return new ProgramInput(digest, Map.of(), "", List.of(warning), Optional.empty());
        }
    }

    private ProgramInput variables(MergedConfig merged) {
        Map<String, String> variables = new TreeMap<>();
        List<String> warnings = new ArrayList<>();
        Set<String> overrides = new TreeSet<>();
        Map<String, String> configured = ConfigVariables.of(merged).environment();
        configured.forEach((name, value) -> {
            if (presetVariables.contains(name)) {
                warnings.add(
                        name + " is already set in the environment, which overrides its value in the configuration");
                overrides.add(name);
            } else if (presetVariables.contains(Spellings.variable(name))) {
                // A preset PORT also wins over port, because some programs ignore the case of their variables.
                overrides.add(name);
            } else {
                ConfigVariables.requirePassable(name, value, charset);
                variables.put(name, value);
            }
        });
        if (options.mode() == UpdateMode.RESTART && mayBeSpring(configured.keySet())) {
            warnings.addAll(ReaderWarnings.ofVariablesForSpring(merged));
        }
        String digest =
                digest(variables.entrySet().stream().flatMap(each -> Stream.of(each.getKey(), each.getValue())));
        return new ProgramInput(digest, variables, "", warnings, Optional.empty(), Set.of(), overrides);
    }

    private boolean mayBeSpring(Set<String> variables) {
        return options.program().stream().anyMatch(JAVA_PROGRAM.asPredicate())
                || Stream.concat(variables.stream(), presetVariables.stream())
                        .anyMatch(name -> name.startsWith("SPRING_"));
    }

    private static String digest(Stream<String> parts) {
        MessageDigest digest = Sha256.begin();
        parts.forEach(part -> digest.update((part.length() + ":" + part).getBytes(StandardCharsets.UTF_8)));
        return Sha256.hex(digest);
    }
}
