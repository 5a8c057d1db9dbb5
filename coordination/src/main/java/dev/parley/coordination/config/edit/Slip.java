package dev.parley.coordination.config.edit;

import java.util.Optional;

/**
 * A part of a change that its author can hardly have meant. Unlike a {@link PlanWarning}, it is reason enough to refuse the change.
 *
 * @param detail whole sentences with the cause and the remedy, which name paths but never values
 * @param meant the path that the author should have given
 */
public record Slip(Kind kind, String path, String detail, Optional<String> meant) {
    public enum Kind {
        LIST_ELEMENT,
        SPELLED_TYPE,
        STRAY_PATH,

        /** The path begins a layer whose name resembles another. It is no slip if instances read that layer. */
        NEW_LAYER,
        OTHER_SPELLING
    }
}
