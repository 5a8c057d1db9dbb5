package dev.parley.http.api.cluster;

import dev.parley.coordination.health.DiskStatus;
import dev.parley.http.message.JsonWriter;

/** The field {@code disk_io} of the status and of a member. */
final class DiskJson {
    private DiskJson() {}

    static void write(JsonWriter json, DiskStatus disk) {
        json.name("disk_io").object();
        json.name("state").text(disk.state().label());
        json.name("stalled_files").array();
        disk.stalledFiles().forEach(json::text);
        json.endArray();
        json.name("oldest_call_micros").number(disk.oldestCall().toNanos() / 1_000);
        json.name("fsync_mean_micros").number(disk.syncs().mean().toNanos() / 1_000);
        json.name("fsync_max_micros").number(disk.syncs().max().toNanos() / 1_000);
        json.end();
    }
}
