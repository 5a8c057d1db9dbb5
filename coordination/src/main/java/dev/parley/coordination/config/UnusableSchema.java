package dev.parley.coordination.config;

/** A schema gives no verdict, because it is broken or its check has reached a limit. The message is a clause that says why. */
public final class UnusableSchema extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isTooDeep;

    UnusableSchema(String reason) {
        this(reason, false);
    }

    private UnusableSchema(String reason, boolean isTooDeep) {
        super(reason, null, false, false);
        this.isTooDeep = isTooDeep;
    }

    static UnusableSchema tooDeep() {
        return new UnusableSchema("the schema is nested too deeply", true);
    }

    static UnusableSchema tooLarge() {
        return new UnusableSchema("the validation needs more than " + (CheckBudget.BYTES_MAX >> 20) + " MiB of memory");
    }

    /** The library wraps what {@link BoundedExpressions} says of a pattern. */
    static UnusableSchema of(RuntimeException failure) {
        Throwable reason = failure.getCause() instanceof IllegalArgumentException pattern ? pattern : failure;
        return new UnusableSchema(String.valueOf(reason.getMessage()));
    }

    /** Whether references or a pattern have nested too deeply, which a long or deep value can cause too. */
    boolean isTooDeep() {
        return isTooDeep;
    }
}
