package dev.parley.http.api.cluster;

import dev.parley.http.message.JsonWriter;

/**
 * This node and another node of its cluster hold different histories.
 *
 * @param commonRevision the last revision that both histories are known to share
 */
public record HistoryConflict(long commonRevision, Side local, Side remote) {

    /**
     * @param directory the node's data directory; empty if the node runs a release that does not report it
     * @param active whether the node follows a log, rather than waiting or having stopped
     */
    public record Side(String node, String url, String directory, long revision, boolean active) {

        private void writeTo(JsonWriter json) {
            json.object().name("node").text(node).name("url").text(url);
            json.name("directory").text(directory).name("revision").number(revision);
            json.name("active").bool(active).end();
        }
    }

    void writeTo(JsonWriter json) {
        json.object().name("common_revision").number(commonRevision);
        local.writeTo(json.name("local"));
        remote.writeTo(json.name("remote"));
        json.end();
    }
}
