package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.Tagged;

/**
 * Records how a call of a hook ended, so that every node can show the result. Any node may send this command, because each node delivers
 * its own events.
 *
 * @param revision of the hook that was called; the result is discarded if the hook has changed since
 * @param error empty if the receiver accepted the event
 * @param missed how many of its own events the node has dropped for the hook in total, so that a lost result loses no count, and a
 *     result whose fate is unknown doubles none
 * @param series changes whenever the node starts that total anew, for example after a restart
 */
@StoredAs(153)
public record RecordHookResult(
        String id,
        long revision,
        String event,
        String error,
        @Tagged(tag = 1, level = EntryCodec.LEVEL_OF_SHARES) int missed,
        @Tagged(tag = 2, level = EntryCodec.LEVEL_OF_SHARES) long series)
        implements Command.SystemCommand {
    public RecordHookResult {
        Bounds.name(id);
        Bounds.notNegative("revision", revision);
        Bounds.text("event", event);
        Bounds.text("error", error);
        Bounds.notNegative("missed", missed);
    }

    public RecordHookResult(String id, long revision, String event, String error) {
        this(id, revision, event, error, 0, 0);
    }

    @Override
    public int sinceLevel() {
        return Math.max(EntryCodec.LEVEL_OF_TEAMS, RecordTail.level(this));
    }
}
