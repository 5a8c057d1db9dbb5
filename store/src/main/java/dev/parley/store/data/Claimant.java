package dev.parley.store.data;

/** The user for whom an item is created, as far as the reserve of a {@link CountedLimit} is concerned. */
public record Claimant(String user, boolean isAdministrator) {
    /** Has no claim to a reserve. */
    public static final Claimant ANONYMOUS = new Claimant("", false);

    /** The node itself, whose own work must not fail because of its clients. */
    public static final Claimant NODE = new Claimant("", true);
}
