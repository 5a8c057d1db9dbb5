package dev.parley.http.api.settings;

import java.time.Duration;

/**
 * The settings of the etcd API.
 *
 * @param version the etcd release that the node reports, such as {@code 3.7.5}. Clients choose their requests by it
 * @param progressInterval how long a watch with {@code progress_notify} may be idle before it gets a progress notification
 */
public record EtcdCompatibility(String version, Duration progressInterval) {
    /** The newest release whose behaviour Parley was compared with. */
    public static final String VERSION_DEFAULT = "3.7.5";

    public static final EtcdCompatibility DEFAULT = new EtcdCompatibility(VERSION_DEFAULT, Duration.ofMinutes(10));

    /** etcd versions its cluster and its storage by minor release. */
    public String clusterVersion() {
        return version.substring(0, version.lastIndexOf('.')) + ".0";
    }

    /** Whether clients expect the storage version, which etcd has reported since 3.6. */
    public boolean reportsStorageVersion() {
        return Integer.parseInt(version.split("\\.", -1)[1]) >= 6;
    }
}
