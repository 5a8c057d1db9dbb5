package dev.parley.coordination.config;

/** Decides when the check of a schema may continue. The check calls it after each fraction of a millisecond of work. */
@FunctionalInterface
interface CheckPacer {
    /**
     * May wait, or throw an exception that ends the check without a verdict.
     *
     * @param heldBytes the memory that the check keeps meanwhile
     */
    void pause(long heldBytes);
}
