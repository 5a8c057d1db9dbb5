package dev.parley.store.backup.continuous;

/** A continuous backup cannot be read, continued or restored. The message is a sentence for the operator, and names the file at fault. */
public final class BackupRefusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    public BackupRefusal(String message) {
        super(message);
    }
}
