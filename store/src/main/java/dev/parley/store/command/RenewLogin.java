package dev.parley.store.command;

import dev.parley.store.data.Bounds;

/**
 * Records that the token of a password login is in use, so that every node accepts it for longer. Creates no revision.
 *
 * @param id a hash of the token
 * @param expiresAtMillis Unix time
 */
@StoredAs(199)
public record RenewLogin(long id, long expiresAtMillis) implements Command.SystemCommand {
    public RenewLogin {
        Bounds.notNegative("expiresAtMillis", expiresAtMillis);
    }

    @Override
    public int sinceLevel() {
        return EntryCodec.LEVEL_OF_WORKERS;
    }
}
