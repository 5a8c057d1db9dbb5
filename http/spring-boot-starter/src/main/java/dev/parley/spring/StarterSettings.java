package dev.parley.spring;

import dev.parley.client.AppClient;
import dev.parley.client.ClientSettings;
import dev.parley.client.ParleyClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;

/** Reads the properties below {@code parley}, and those of Spring that select the layers. */
record StarterSettings(ConfigurableEnvironment environment) {
    /** The names that the cluster allows for a service, an environment or a job. */
    static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    /** Each of these stands for the client's variable of the same name. */
    private static final List<String> CLIENT_PROPERTIES = List.of(
            "endpoint",
            "client",
            "access-file",
            "ca-file",
            "certificate-file",
            "certificate-key-file",
            "certificate-password-file");

    boolean isInMemory() {
        return Binder.get(environment).bind("parley.in-memory", Boolean.class).orElse(false);
    }

    ClientSettings client() {
        Binder binder = Binder.get(environment);
        Map<String, String> variables = new HashMap<>();
        for (String name : CLIENT_PROPERTIES) {
            String variable = "PARLEY_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
            // YAML files may have a list where the variable has commas.
            binder.bind("parley." + name, Bindable.listOf(String.class))
                    .ifBound(parts -> variables.put(variable, String.join(",", parts)));
        }
        ClientSettings settings = ClientSettings.fromEnvironment(variables);
        settings = binder.bind("parley.timeout", Duration.class)
                .map(settings::withTimeout)
                .orElse(settings);
        String cache = environment.getProperty("parley.cache", "").strip();
        return cache.isEmpty() ? settings : settings.withCache(Path.of(cache));
    }

    /** An accidental deletion of the whole service must not reset a fleet to its packaged defaults. */
    AppClient select(ParleyClient client) {
        AppClient selected = client.app(application(), profiles().toArray(String[]::new));
        return isInMemory() ? selected.followingEveryDeletion() : selected;
    }

    String application() {
        String name = environment.getProperty("spring.application.name", "").strip();
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("spring.application.name must be the service's name in Parley, which"
                    + " has 1 to 128 letters, digits, dots, dashes or underscores, but was '" + name + "'");
        }
        return name;
    }

    /** Spring allows profiles that no layer can be named after. They have no entries, so they are left out. */
    List<String> profiles() {
        String[] active = environment.getActiveProfiles();
        return Arrays.stream(active.length > 0 ? active : environment.getDefaultProfiles())
                .filter(NAME.asMatchPredicate())
                .toList();
    }
}
