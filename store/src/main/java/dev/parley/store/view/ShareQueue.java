package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit.Unit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.ShareAccounts.Account;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The items of a limit that evicts, in one queue for each holder, so that an eviction can take the oldest item of the largest holder. It
 * exists from format level 23. What belongs to nobody has a queue like any user's, under the empty name.
 *
 * <p>A holder's items are cells that form a doubly linked list, so no operation scans the tables, where it would have to pass the
 * tombstones of all former items. A new item already points to the sequence that its successor will get, and the account says which item
 * is the first. Adding an item and removing the oldest one therefore touch no neighbour.
 *
 * <p>A holder is a name, so a user who is deleted and created again continues the same account, and loses the former user's items first.
 */
public final class ShareQueue {
    private static final String NOBODY = "";

    /** Longer than any user's name, and short enough for the name of a cell. */
    private static final int HOLDER_CHARS_MAX = 256;

    public enum Kind {
        RESPONSES("answer"),
        REPORTS("report");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        /** The name in stored data. */
        String text() {
            return text;
        }
    }

    /**
     * An item that has left the queue.
     *
     * @param reference as given to {@link #add}
     */
    public record Item(String holder, Bytes reference) {}

    private record Link(long previous, long next, long ageMillis, int bytes, Bytes reference) {
        Link between(long newPrevious, long newNext) {
            return new Link(newPrevious, newNext, ageMillis, bytes, reference);
        }

        Bytes encode() {
            return new BinaryWriter(28 + reference.size())
                    .i64(previous)
                    .i64(next)
                    .i64(ageMillis)
                    .i32(bytes)
                    .raw(reference.unsafeArray())
                    .toBytes();
        }

        static Link decode(Bytes content) {
            BinaryReader in = new BinaryReader(content);
            return new Link(in.i64(), in.i64(), in.i64(), in.i32(), in.rest());
        }
    }

    private final StateMap map;
    private final ShareAccounts accounts;
    private final FormerItems former;

    /** The caller {@linkplain ShareAccounts#writeTo writes the accounts} at the end of the batch. */
    public ShareQueue(StateMap map, ShareAccounts accounts) {
        this(map, accounts, FormerItems.NONE);
    }

    private ShareQueue(StateMap map, ShareAccounts accounts, FormerItems former) {
        this.map = map;
        this.accounts = accounts;
        this.former = former;
    }

    /** The same queue, in which these items count toward the total and are evicted as nobody's oldest. */
    public ShareQueue including(FormerItems items) {
        return new ShareQueue(map, accounts, items);
    }

    public long total(Unit unit) {
        return accounts.ranking(unit).total() + former.amount(unit);
    }

    /** How much the largest holder has, without any former items. */
    public long largestHolding(Unit unit) {
        return accounts.ranking(unit).largest().map(Holding::amount).orElse(0L);
    }

    /**
     * Appends an item to its holder's queue.
     *
     * @param holder empty for nobody
     * @param ageMillis the {@linkplain ClusterClock#ageMillis cluster's age}, by which the item {@linkplain #expire expires}
     * @param reference tells the caller what to delete when the item leaves the queue
     * @return the item's sequence among those of its holder
     */
    public long add(String holder, long ageMillis, int bytes, Bytes reference) {
        Account account = accountOf(holder);
        long sequence = account.next();
        put(account, sequence, new Link(account.last(), sequence + 1, ageMillis, bytes, reference));
        accounts.put(new Account(
                account.holder(),
                account.first(),
                sequence,
                sequence + 1,
                account.items() + 1,
                account.bytes() + bytes));
        return sequence;
    }

    /** Removes an item that is in the queue. */
    public void remove(String holder, long sequence) {
        Account account = accountOf(holder);
        unlink(account, sequence, link(account, sequence));
    }

    /**
     * Removes the oldest item of the largest holder.
     *
     * @param spared a holder who keeps its newest item, because the eviction makes room for that very item
     * @return empty if there is no other item
     */
    public Optional<Item> evict(Unit unit, String spared) {
        Account own = accountOf(spared);
        Optional<Holding> largest =
                accounts.ranking(unit).largest(holder -> own.items() > 1 || !holder.equals(own.holder()));
        if (former.amount(Unit.ITEMS) > 0) {
            var nobody = new Holding(
                    NOBODY, former.amount(unit) + accounts.of(NOBODY).amount(unit));
            if (largest.isEmpty() || Holding.LARGEST_FIRST.compare(nobody, largest.get()) <= 0) {
                return Optional.of(new Item(NOBODY, former.removeOldest()));
            }
        }
        return largest.map(holding -> accounts.of(holding.user()))
                .map(account -> unlink(account, account.first(), link(account, account.first())));
    }

    /** Removes the items that were added before this age. */
    public void expire(long ageMillis, Consumer<Item> expired) {
        for (String holder : accounts.holdersPossiblyBefore(ageMillis)) {
            for (Account account = accounts.of(holder); account.items() > 0; account = accounts.of(holder)) {
                Link oldest = link(account, account.first());
                if (oldest.ageMillis() >= ageMillis) {
                    accounts.noteEarliestAge(holder, oldest.ageMillis());
                    break;
                }
                expired.accept(unlink(account, account.first(), oldest));
            }
        }
    }

    private Item unlink(Account account, long sequence, Link link) {
        map.removeCell(cellOf(account, sequence));
        boolean isFirst = sequence == account.first();
        boolean isLast = sequence == account.last();
        if (!isFirst) {
            Link before = link(account, link.previous());
            put(account, link.previous(), before.between(before.previous(), link.next()));
            if (!isLast) {
                Link after = link(account, link.next());
                put(account, link.next(), after.between(link.previous(), after.next()));
            }
        }
        accounts.put(new Account(
                account.holder(),
                isFirst ? link.next() : account.first(),
                isLast ? link.previous() : account.last(),
                account.next(),
                account.items() - 1,
                account.bytes() - link.bytes()));
        return new Item(account.holder(), link.reference());
    }

    private Account accountOf(String holder) {
        return accounts.of(holder.length() > HOLDER_CHARS_MAX ? NOBODY : holder);
    }

    private Link link(Account account, long sequence) {
        return map.cell(cellOf(account, sequence))
                .map(Link::decode)
                .orElseThrow(() -> new IllegalStateException(
                        "item " + sequence + " of " + account.holder() + " is missing from the " + accounts.kind()));
    }

    private void put(Account account, long sequence, Link link) {
        map.putCell(cellOf(account, sequence), link.encode());
    }

    private Bytes cellOf(Account account, long sequence) {
        return SystemKeys.shareItem(accounts.kind().text(), account.holder(), sequence);
    }
}
