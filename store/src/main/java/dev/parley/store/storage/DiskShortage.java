package dev.parley.store.storage;

import java.util.Optional;

/**
 * A disk with less free space than is to be kept.
 *
 * @param directory on that disk
 * @param reserveBytes free space below which a node refuses writes that take space
 * @param rewriteBytes how much of the reserve the node has added to {@code storage.reserve}, so that it can rewrite its largest table
 * @param garbage empty until the node has sampled its tables
 */
public record DiskShortage(
        String directory, long freeBytes, long reserveBytes, long rewriteBytes, Optional<Garbage> garbage) {
    /**
     * The space in the tables that holds no current data.
     *
     * @param historyBytes an estimate of what a compaction to the newest revision would free
     * @param compactedBytes an estimate of what is already compacted, and not yet freed
     * @param neededBytes the free space that the node needs in order to free all that is compacted
     */
    public record Garbage(long historyBytes, long compactedBytes, long neededBytes) {}

    /** For people: {@code 200 MiB free in /data/tables, but storage.reserve requires 256 MiB}, and what could be freed. */
    public String text() {
        return readable(freeBytes) + " free in " + directory + ", but " + requirement();
    }

    /** For people: what is to be kept free, and what could be freed. */
    public String requirement() {
        String required = "storage.reserve requires " + readable(reserveBytes - rewriteBytes)
                + (rewriteBytes == 0
                        ? ""
                        : ", and the node keeps " + roundedUp(rewriteBytes) + " more to rewrite its tables");
        return required + garbage.map(this::describe).orElse("");
    }

    private String describe(Garbage found) {
        String history = ". A compaction would free about " + readable(found.historyBytes()) + " of history";
        if (found.compactedBytes() == 0) {
            return history;
        }
        String compacted = "about " + readable(found.compactedBytes()) + " of compacted history";
        return history
                + (isStuck()
                        ? ". To free " + compacted + ", the node needs " + roundedUp(found.neededBytes() - freeBytes)
                                + " more free space"
                        : ". The node is freeing " + compacted);
    }

    /** For people: what to do about it. */
    public String remedy() {
        return isStuck()
                ? "free the space that the node needs, enlarge the disk, or delete more keys and compact again"
                : "free some disk space, or delete keys and run parley kv compact; the node then accepts writes again"
                        + " automatically. If the disk has enough room, lower storage.reserve";
    }

    private boolean isStuck() {
        return garbage.filter(found -> found.neededBytes() > freeBytes).isPresent();
    }

    /** An operator who frees the amount shown must have freed enough. */
    private static String roundedUp(long bytes) {
        long unit = bytes >= 10 << 20 ? 1 << 20 : 1 << 10;
        return readable(Math.ceilDiv(bytes, unit) * unit);
    }

    private static String readable(long bytes) {
        return bytes >= 10 << 20 ? (bytes >> 20) + " MiB" : (bytes >> 10) + " KiB";
    }
}
