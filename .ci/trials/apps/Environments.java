import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.web.client.HttpStatusCodeException;

/**
 * Loads environments with the code that Spring Boot runs at a start. No application context follows, so the loaded properties have no effect.
 *
 * <p>Each line of standard input has a file name and the arguments of one start. That file, below the directory in the only argument, gets
 * the sorted properties, or the reason why the start would fail.
 */
public class Environments {
    /** Holds the version of the answer, which every server counts in its own way. */
    private static final String CLIENT_STATE = "configClient";

    public static void main(String[] args) throws IOException {
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line : input.lines().toList()) {
            String[] words = line.split(" ");
            Path file = Path.of(args[0], words[0]);
            Files.createDirectories(file.getParent());
            Files.write(file, load(Arrays.copyOfRange(words, 1, words.length)));
        }
    }

    private static List<String> load(String[] arguments) {
        var environment = new StandardEnvironment() {
            @Override
            protected void customizePropertySources(MutablePropertySources sources) {
                sources.addFirst(new SimpleCommandLinePropertySource(arguments));
            }
        };
        try {
            ConfigDataEnvironmentPostProcessor.applyTo(environment);
        } catch (RuntimeException failure) {
            return List.of("failed: " + reason(failure));
        }
        return properties(environment.getPropertySources()).entrySet().stream()
                .map(property -> property.toString().replace("\\", "\\\\").replace("\n", "\\n"))
                .toList();
    }

    /** Like Boot's binder, this takes a whole list from the strongest source that has any of it. Placeholders stay as they are. */
    private static Map<String, Object> properties(MutablePropertySources sources) {
        Map<String, Object> properties = new TreeMap<>();
        Map<String, String> owners = new HashMap<>();
        for (PropertySource<?> source : sources) {
            if (source instanceof EnumerablePropertySource<?> loaded
                    && !(source instanceof SimpleCommandLinePropertySource)
                    && !source.getName().equals(CLIENT_STATE)) {
                for (String name : loaded.getPropertyNames()) {
                    String withoutIndex = name.replaceFirst("\\[\\d+].*", "");
                    if (owners.computeIfAbsent(withoutIndex, absent -> source.getName()).equals(source.getName())) {
                        properties.put(name, loaded.getProperty(name));
                    }
                }
            }
        }
        // The condition of a document has done its work by now. Parley has turned it into the name of a layer.
        properties.keySet().removeIf(name -> name.startsWith("spring.config.activate.on-profile"));
        return properties;
    }

    private static String reason(Throwable failure) {
        if (failure instanceof HttpStatusCodeException refusal) {
            return Integer.toString(refusal.getStatusCode().value());
        }
        return failure.getCause() == null ? failure.toString().replace('\n', ' ') : reason(failure.getCause());
    }
}
