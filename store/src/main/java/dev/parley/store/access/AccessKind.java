package dev.parley.store.access;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Kinds of things that rights are about. The order is part of the format: append only. */
public enum AccessKind {
    KEY,
    CONFIG,
    /** Semaphores and elections, too. */
    LOCK,
    PROCESS,
    LEDGER,
    CHANNEL,
    GROUP,
    CHAT,
    HOOK,
    /** The cluster as a whole; it has no names. */
    CLUSTER,
    /** Users, roles and tokens. */
    ACCESS,
    /** Sealed values of the configuration, named by their layer. They can only be read; sealing needs {@code write config}. */
    SECRET,
    /** Schemas of the configuration, named by the paths that they apply to. They can only be written; {@code read config} shows them. */
    SCHEMA,
    /** Freezing paths of the configuration, and rolling them back despite protections and freezes. The only verb is {@code write}. */
    INCIDENT;

    /** Whether a permission for this kind can have the verb. */
    boolean allows(Verb verb) {
        return switch (this) {
            case SECRET -> verb == Verb.READ;
            case SCHEMA, INCIDENT -> verb == Verb.WRITE;
            default -> true;
        };
    }

    /** Whether the names are paths of the configuration. */
    public boolean namesConfigPaths() {
        return hasProfiles() || this == SCHEMA;
    }

    /** Whether a permission can be limited to a profile. */
    public boolean hasProfiles() {
        return this == CONFIG || this == SECRET || this == INCIDENT;
    }

    /** As people write it. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<AccessKind> of(String text) {
        return Stream.of(values()).filter(kind -> kind.text().equals(text)).findFirst();
    }
}
