package dev.parley.store.state;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the tokens of a user, and those that have expired. Below format level 24 there is no index, and each search reads all tokens. */
final class TokenIndex {
    private TokenIndex() {}

    /** The ids of the users' tokens, in order. */
    static List<String> ofUsers(BatchContext run, Set<String> users) {
        if (!ensureBuilt(run)) {
            return Access.tokenIds(
                    run.unkept(), run.revision(), token -> users.contains(token.user()), Integer.MAX_VALUE);
        }
        Set<String> ids = new TreeSet<>();
        users.forEach(user -> run.map().cells(SystemKeys.tokenOfUser(user, ""), (name, id) -> ids.add(id.utf8())));
        return List.copyOf(ids);
    }

    static List<String> expired(BatchContext run, long nowMillis, int countMax) {
        if (!ensureBuilt(run)) {
            return Access.tokenIds(run.unkept(), run.revision(), token -> token.isOver(nowMillis), countMax);
        }
        List<String> ids = new ArrayList<>();
        run.map()
                .cells(
                        SystemKeys.TOKENS_BY_EXPIRY,
                        (name, id) -> expiryOf(name) <= nowMillis && ids.add(id.utf8()) && ids.size() < countMax);
        return ids;
    }

    private static long expiryOf(Bytes cell) {
        return new BinaryReader(cell, SystemKeys.TOKENS_BY_EXPIRY.size(), cell.size()).i64();
    }

    /** Must be called before the token is replaced or deleted. */
    static void remove(BatchContext run, String id) {
        if (ensureBuilt(run)) {
            Access.token(run.map(), id, run.revision())
                    .ifPresent(token -> cellsOf(token).forEach(run.map()::removeCell));
        }
    }

    /** Must be called after the token was written for the next revision. */
    static void add(BatchContext run, String id) {
        if (ensureBuilt(run)) {
            put(run, Access.token(run.map(), id, run.nextRevision()).orElseThrow());
        }
    }

    private static void put(BatchContext run, Access.Token token) {
        cellsOf(token).forEach(cell -> run.map().putCell(cell, Bytes.utf8(token.name())));
    }

    private static List<Bytes> cellsOf(Access.Token token) {
        Bytes ofUser = SystemKeys.tokenOfUser(token.user(), token.name());
        return token.expiresAtMillis() == 0
                ? List.of(ofUser)
                : List.of(ofUser, SystemKeys.tokenByExpiry(token.expiresAtMillis(), token.name()));
    }

    /** Indexes the tokens from before the upgrade on first use. Returns false below the level that has the index. */
    private static boolean ensureBuilt(BatchContext run) {
        if (run.formatLevel() < EntryCodec.LEVEL_OF_BOUNDED_WORK) {
            return false;
        }
        if (run.map().cell(SystemKeys.TOKENS_INDEXED).isEmpty()) {
            List<Access.Token> tokens = new ArrayList<>();
            Access.visitTokens(run.unkept(), run.revision(), tokens::add);
            tokens.forEach(token -> put(run, token));
            run.map().putCell(SystemKeys.TOKENS_INDEXED, Bytes.EMPTY);
        }
        return true;
    }
}
