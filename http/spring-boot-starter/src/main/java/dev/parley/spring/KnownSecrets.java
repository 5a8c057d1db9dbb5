package dev.parley.spring;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** The service's secrets, and the properties that contain them. Earlier ones count too, because a bean that needs a restart still has them. */
final class KnownSecrets {
    /** Beyond this limit, everything is masked. */
    private static final int SECRETS_MAX = 10_000;

    private final Set<String> texts = ConcurrentHashMap.newKeySet();
    private final Set<String> stems = ConcurrentHashMap.newKeySet();

    void add(EnvironmentSnapshot values) {
        if (values.secrets().isEmpty() || isFull()) {
            return;
        }
        values.secrets().stream().filter(secret -> !secret.isEmpty()).forEach(texts::add);
        values.names()
                .filter(name -> values.fingerprint(name).texts().anyMatch(texts::contains))
                .forEach(name -> stems.add(EnvironmentDiff.stem(name.toString())));
    }

    /** Whether a value contains a secret or was bound from one, as the elements of a list are. */
    boolean isRevealedBy(String key, String value) {
        return isFull()
                || texts.stream().anyMatch(value::contains)
                || EnvironmentDiff.stemsUpFrom(ConfigurationPropertyName.adapt(key, '.'))
                        .anyMatch(stems::contains);
    }

    private boolean isFull() {
        return Math.max(texts.size(), stems.size()) >= SECRETS_MAX;
    }
}
