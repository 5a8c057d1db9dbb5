import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.config.ConfigDataException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Binds the services of {@code RandomFiles} with Spring's binder, from their own files and from Parley in each way. The arguments are the
 * files' directory, a directory for downloads, the output of {@code parley config apply}, the node's URL and a token.
 *
 * <p>A service without a hazard must be equal everywhere and have no warning. Any other service may differ only where a warning says so.
 */
public class BoundValues {
    public record Rule(int weight, Map<String, String> headers, List<String> hosts) {
        public Rule {
            headers = sorted(headers);
        }
    }

    public record Shop(
            Map<String, String> texts,
            Map<String, Duration> delays,
            Map<String, Rule> rules,
            Map<String, List<String>> groups,
            List<Rule> routes) {
        public Shop {
            texts = sorted(texts);
            delays = sorted(delays);
            rules = sorted(rules);
            groups = sorted(groups);
        }
    }

    private static final String NO_CLIENT = "--spring.cloud.config.enabled=false";
    private static final String FORM = "the form ";

    private final Path files;
    private final Path downloads;
    private final List<String> warnings;
    private final String url;
    private final String token;
    private final List<String> failures = new ArrayList<>();

    /** For each hazard, the number of services that some reader has bound differently. */
    private final Map<String, Integer> differing = new TreeMap<>();

    private BoundValues(String[] args) throws IOException {
        files = Path.of(args[0]);
        downloads = Files.createDirectories(Path.of(args[1]));
        warnings = Files.readAllLines(Path.of(args[2])).stream()
                .filter(line -> line.startsWith("warning: ") && line.toLowerCase().contains("spring"))
                .toList();
        url = args[3];
        token = args[4];
    }

    public static void main(String[] args) throws IOException {
        var comparison = new BoundValues(args);
        var services = new TreeSet<String>();
        try (Stream<Path> files = Files.list(comparison.files)) {
            files.forEach(file -> services.add(file.getFileName().toString().replaceFirst("[-.].*", "")));
        }
        for (String service : services) {
            comparison.compare(service);
        }
        comparison.failures.forEach(failure -> System.out.println("result: " + failure));
        System.out.println("result: " + services.size() + " services, different and warned: " + comparison.differing);
        System.exit(comparison.failures.isEmpty() && !comparison.differing.isEmpty() ? 0 : 1);
    }

    /** Boot 4 binds an empty map where Boot 3 leaves the default. */
    private static <V> Map<String, V> sorted(Map<String, V> map) {
        return new TreeMap<>(Objects.requireNonNullElse(map, Map.of()));
    }

    private void compare(String service) throws IOException {
        List<String> warned = warnings.stream().filter(line -> line.contains(service)).toList();
        if (service.endsWith("none") && !warned.isEmpty()) {
            failures.add(service + " has a needless warning: " + warned);
        }
        String expected = load(service, NO_CLIENT, "--spring.config.location=file:" + files + "/", "--spring.config.name=" + service);
        if (!expected.startsWith("Shop")) {
            failures.add(service + " cannot be bound from its own files: " + expected);
        }
        Map<String, String> different = fromParley(service);
        different.values().removeIf(expected::equals);
        different.forEach((reader, actual) -> {
            if (warned.stream().noneMatch(warning -> reader.startsWith(FORM) || !warning.contains("the forms "))) {
                failures.add(service + " from " + reader + "\nresult:   expected " + expected + "\nresult:   but was  " + actual);
            }
        });
        if (!different.isEmpty()) {
            differing.merge(service.replaceFirst("seed\\d+", ""), 1, Integer::sum);
        }
    }

    private Map<String, String> fromParley(String service) throws IOException {
        Map<String, String> bound = new LinkedHashMap<>();
        String nothing = "--spring.config.location=optional:file:" + downloads + "/none/";
        bound.put("the config client", load(
                service, nothing, "--spring.config.import=configserver:" + url + "/spring", "--spring.cloud.config.token=" + token));
        for (String form : List.of("properties", "yaml")) {
            bound.put("/spring as " + form, download(service, "/spring/" + service + "-prod." + form, form));
            bound.put(FORM + form, download(service, "/v1/config-apps/" + service + "?profiles=prod&as=" + form, form));
        }
        if (SpringBootVersion.getVersion().startsWith("3.")) {
            return bound; // The starter needs Spring Boot 4.
        }
        try (var context = new SpringApplicationBuilder(Object.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .run(arguments(service, NO_CLIENT, nothing, "--spring.config.import=parley:", "--spring.main.banner-mode=off"))) {
            bound.put("the starter", bind(context.getEnvironment()));
        }
        return bound;
    }

    private String download(String service, String path, String extension) throws IOException {
        Path file = downloads.resolve("served." + extension);
        URLConnection connection = URI.create(url + path).toURL().openConnection();
        connection.setRequestProperty("Authorization", "Bearer " + token);
        try (InputStream body = connection.getInputStream()) {
            Files.write(file, body.readAllBytes());
        }
        return load(service, NO_CLIENT, "--spring.config.location=file:" + file);
    }

    private static String[] arguments(String service, String... others) {
        return Stream.concat(Stream.of("--spring.application.name=" + service, "--spring.profiles.active=prod"), Stream.of(others))
                .toArray(String[]::new);
    }

    /** Returns what a start with these arguments binds, or why it fails. */
    private static String load(String service, String... others) {
        var environment = new StandardEnvironment() {
            @Override
            protected void customizePropertySources(MutablePropertySources sources) {
                sources.addFirst(new SimpleCommandLinePropertySource(arguments(service, others)));
            }
        };
        try {
            ConfigDataEnvironmentPostProcessor.applyTo(environment);
        } catch (ConfigDataException failure) {
            return failure.getMessage();
        }
        return bind(environment);
    }

    private static String bind(Environment environment) {
        try {
            return Binder.get(environment).bindOrCreate("shop", Shop.class).toString();
        } catch (BindException failure) {
            return failure.getMessage();
        }
    }
}
