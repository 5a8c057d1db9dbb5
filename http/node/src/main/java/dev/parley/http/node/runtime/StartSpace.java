package dev.parley.http.node.runtime;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/** A node writes before it can answer anybody, so on a full disk it waits before it begins. */
public final class StartSpace {
    /** Logs, tables and a snapshot of ZooKeeper's, each a few megabytes. */
    static final long BYTES_MIN = 32 << 20;

    private static final long AGAIN_MILLIS = 500;

    private StartSpace() {}

    /** Returns when there is space for the data of a node in {@code directory}, which need not exist yet. */
    public static void await(Path directory, PrintWriter err) {
        await(directory, place -> place.toFile().getUsableSpace(), StartSpace::pause, err);
    }

    /** @param pause waits a little; false when the process is to end */
    static void await(Path directory, ToLongFunction<Path> freeBytes, BooleanSupplier pause, PrintWriter err) {
        Path place = directory.toAbsolutePath();
        while (!Files.exists(place) && place.getParent() != null) {
            place = place.getParent();
        }
        long free = freeBytes.applyAsLong(place);
        if (free < BYTES_MIN) {
            err.println("parley: waiting for disk space: " + (free >> 20) + " MiB free in " + place
                    + ", but a node needs " + (BYTES_MIN >> 20) + " MiB to start");
            err.flush();
        }
        while (free < BYTES_MIN && pause.getAsBoolean()) {
            free = freeBytes.applyAsLong(place);
        }
    }

    private static boolean pause() {
        try {
            Thread.sleep(AGAIN_MILLIS);
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
