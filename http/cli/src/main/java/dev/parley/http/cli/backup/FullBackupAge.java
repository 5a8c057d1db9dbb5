package dev.parley.http.cli.backup;

/** The age of the newest full backup. If a node has dated it in the future, it counts from when the follower first saw it. */
final class FullBackupAge {
    private long knownDateMillis;
    private long sinceMillis;

    long millis(long dateMillis, long nowMillis) {
        if (dateMillis != knownDateMillis) {
            knownDateMillis = dateMillis;
            sinceMillis = dateMillis;
        }
        sinceMillis = Math.min(sinceMillis, nowMillis);
        return nowMillis - sinceMillis;
    }
}
