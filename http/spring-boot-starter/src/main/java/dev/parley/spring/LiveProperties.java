package dev.parley.spring;

/**
 * The newest accepted values of a {@code @ConfigurationProperties} record, or of another constructor-bound class. Such a bean cannot change,
 * so inject {@code LiveProperties<Database>} in place of {@code Database} to get changes without a restart.
 */
@FunctionalInterface
public interface LiveProperties<T> {
    /** Never blocks. All values of the result belong to one revision of the configuration. */
    T get();
}
