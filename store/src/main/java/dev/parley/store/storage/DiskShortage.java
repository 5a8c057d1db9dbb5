package dev.parley.store.storage;

import java.nio.file.Path;

/**
 * A disk with less free space than is to be kept.
 *
 * @param directory on that disk
 * @param reserveBytes free space below which a node refuses writes that take space
 */
public record DiskShortage(Path directory, long freeBytes, long reserveBytes) {
    /** For people: {@code 200 MiB free in /data/tables, storage.reserve asks for 256 MiB}. */
    public String text() {
        return readable(freeBytes) + " free in " + directory + ", but storage.reserve requires "
                + readable(reserveBytes);
    }

    private static String readable(long bytes) {
        return bytes >= 10 << 20 ? (bytes >> 20) + " MiB" : (bytes >> 10) + " KiB";
    }
}
