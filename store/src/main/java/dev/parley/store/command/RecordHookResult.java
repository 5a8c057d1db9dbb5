package dev.parley.store.command;

import dev.parley.store.data.Bounds;

/**
 * Records how a call of a hook ended, so that every node can show the result. Any node may send this command, because each node delivers
 * its own events.
 *
 * @param revision of the hook that was called; the result is discarded if the hook has changed since
 * @param error empty if the receiver accepted the event
 */
@StoredAs(153)
public record RecordHookResult(String id, long revision, String event, String error) implements Command.SystemCommand {
    public RecordHookResult {
        Bounds.name(id);
        Bounds.notNegative("revision", revision);
        Bounds.text("event", event);
        Bounds.text("error", error);
    }

    @Override
    public int sinceLevel() {
        return EntryCodec.LEVEL_OF_TEAMS;
    }
}
