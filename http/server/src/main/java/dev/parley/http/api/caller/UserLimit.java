package dev.parley.http.api.caller;

/** What a user may have only so many of at a time, on each node, while rights are enforced. */
public enum UserLimit {
    CONNECTIONS("connections", 5_000),
    /** Long polls, streams and watches of the etcd API. */
    WATCHES("watches", 10_000);

    private final String text;
    private final int max;

    UserLimit(String text, int max) {
        this.text = text;
        this.max = max;
    }

    public String text() {
        return text;
    }

    public int max() {
        return max;
    }
}
