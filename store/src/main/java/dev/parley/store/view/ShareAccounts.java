package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit.Unit;
import dev.parley.store.data.HolderAccount;
import dev.parley.store.data.Holding;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The accounts of one {@link ShareQueue} in memory, ranked in both units. Each account is also a cell, which is written once for a batch.
 *
 * <p>The ranking and the totals are not stored: they would add several writes to every item, and a stored ranking would fill with the
 * tombstones of former ranks. Both follow from the cells alone, so a node that has just loaded them decides like one that has kept them.
 */
public final class ShareAccounts {
    /**
     * What one holder has in the queue.
     *
     * @param first the sequence of the oldest item
     * @param last the sequence of the newest item
     * @param next the sequence that the next item gets
     */
    record Account(String holder, long first, long last, long next, long items, long bytes) {
        static Account empty(String holder) {
            return new Account(holder, 0, 0, 0, 0, 0);
        }

        long amount(Unit unit) {
            return unit == Unit.ITEMS ? items : bytes;
        }

        Bytes encode() {
            return new BinaryWriter(40)
                    .i64(first)
                    .i64(last)
                    .i64(next)
                    .i64(items)
                    .i64(bytes)
                    .toBytes();
        }

        static Account decode(String holder, Bytes content) {
            BinaryReader in = new BinaryReader(content);
            return new Account(holder, in.i64(), in.i64(), in.i64(), in.i64(), in.i64());
        }
    }

    private final ShareQueue.Kind kind;
    private final Map<String, Account> byHolder = new HashMap<>();
    private final HolderAccount items = new HolderAccount();
    private final HolderAccount bytes = new HolderAccount();
    private final Set<String> unwritten = new LinkedHashSet<>();

    /** No item of a holder is older than this age. It only spares the search for expired items some reads. */
    private final Map<String, Long> earliestAges = new HashMap<>();

    private ShareAccounts(ShareQueue.Kind kind) {
        this.kind = kind;
    }

    public static ShareAccounts load(MapView view, ShareQueue.Kind kind) {
        var accounts = new ShareAccounts(kind);
        stored(view, kind).forEach(accounts::replace);
        return accounts;
    }

    /** What each holder has as of the last batch, in no particular order. */
    public static List<Holding> holdings(MapView view, ShareQueue.Kind kind, Unit unit) {
        return stored(view, kind).stream()
                .map(account -> new Holding(account.holder(), account.amount(unit)))
                .toList();
    }

    private static List<Account> stored(MapView view, ShareQueue.Kind kind) {
        Bytes prefix = SystemKeys.shareAccount(kind.text(), "");
        List<Account> accounts = new ArrayList<>();
        view.cells(
                prefix,
                (name, content) -> accounts.add(Account.decode(name.utf8().substring(prefix.size()), content)));
        return accounts;
    }

    ShareQueue.Kind kind() {
        return kind;
    }

    Account of(String holder) {
        Account known = byHolder.get(holder);
        return known == null ? Account.empty(holder) : known;
    }

    HolderAccount ranking(Unit unit) {
        return unit == Unit.ITEMS ? items : bytes;
    }

    /** Replaces the holder's account. An account without items ceases to exist. */
    void put(Account account) {
        replace(account);
        unwritten.add(account.holder());
    }

    private void replace(Account account) {
        String holder = account.holder();
        Account former = of(holder);
        items.add(holder, account.items() - former.items());
        bytes.add(holder, account.bytes() - former.bytes());
        if (account.items() > 0) {
            byHolder.put(holder, account);
        } else {
            byHolder.remove(holder);
            earliestAges.remove(holder);
        }
    }

    /** The holders whose oldest item may be older than this age. */
    List<String> holdersPossiblyBefore(long ageMillis) {
        return byHolder.keySet().stream()
                .filter(holder -> earliestAges.getOrDefault(holder, Long.MIN_VALUE) < ageMillis)
                .toList();
    }

    void noteEarliestAge(String holder, long ageMillis) {
        earliestAges.put(holder, ageMillis);
    }

    /** Stores the accounts that have changed since the last call. */
    public void writeTo(StateMap map) {
        for (String holder : unwritten) {
            Bytes cell = SystemKeys.shareAccount(kind.text(), holder);
            Account account = byHolder.get(holder);
            if (account == null) {
                map.removeCell(cell);
            } else {
                map.putCell(cell, account.encode());
            }
        }
        unwritten.clear();
    }
}
