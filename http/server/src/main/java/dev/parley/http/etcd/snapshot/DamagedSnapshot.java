package dev.parley.http.etcd.snapshot;

import java.io.IOException;

/** The file is not, or not all of, what {@code etcdctl snapshot save} wrote. The message is for people. */
public final class DamagedSnapshot extends IOException {
    private static final long serialVersionUID = 1;

    DamagedSnapshot(String message) {
        super(message);
    }
}
