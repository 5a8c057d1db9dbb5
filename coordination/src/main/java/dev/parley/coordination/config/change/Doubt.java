package dev.parley.coordination.config.change;

/** A reason to refuse a valid change, which its author can override through {@link ChangeContext#allowed}. */
public enum Doubt {
    /** Plain text would replace a secret. */
    WOULD_UNSEAL
}
