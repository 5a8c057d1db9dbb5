package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.view.Hooks;
import java.util.List;

/** Changes which hooks are notified of events, see {@link Hooks}. */
public sealed interface HookCommand extends Command.Conditional {
    /** The one event that a hook must ask for by name: it can be frequent, and hooks for {@code *} often page an operator. */
    String CONFIG_CHANGED = "config_changed";

    @Override
    default List<KeyRange> writes(Found found) {
        return List.of();
    }

    /**
     * Makes a hook, or changes it.
     *
     * @param priority 0 to {@link Limits#HOOK_PRIORITY_MAX}
     */
    @StoredAs(54)
    record PutHook(String id, String event, String url, int priority) implements HookCommand {
        public PutHook {
            Bounds.name(id);
            Bounds.text("event", event);
            Bounds.text("url", url);
            if (priority < 0 || priority > Limits.HOOK_PRIORITY_MAX) {
                throw new IllegalArgumentException("priority must be 0 to " + Limits.HOOK_PRIORITY_MAX);
            }
        }

        @Override
        public int sinceLevel() {
            return event.equals(CONFIG_CHANGED) ? EntryCodec.LEVEL_OF_APP_CONFIG : EntryCodec.LOWEST_LEVEL;
        }
    }

    /** Deletes a hook. */
    @StoredAs(55)
    record DeleteHook(String id) implements HookCommand {
        public DeleteHook {
            Bounds.name(id);
        }

        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }
    }
}
