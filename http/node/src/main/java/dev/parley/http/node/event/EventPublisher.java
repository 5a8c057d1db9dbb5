package dev.parley.http.node.event;

import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.hook.EventListener;
import dev.parley.coordination.hook.HookCaller;
import dev.parley.coordination.hook.HookDelivery;
import dev.parley.coordination.hook.Listeners;
import dev.parley.http.api.cluster.event.HookBodies;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.store.replica.Replica;
import java.util.List;
import java.util.concurrent.Executor;

/** Tells others of events: the listeners that are installed, and hooks. */
public final class EventPublisher implements AutoCloseable {
    private final Listeners listeners;
    private final HookDelivery hooks;

    private EventPublisher(Listeners listeners, HookDelivery hooks) {
        this.listeners = listeners;
        this.hooks = hooks;
    }

    /** @param loops runs the delivery of hooks, and again when it crashed */
    public static EventPublisher start(
            Replica replica,
            EventLog events,
            List<EventListener> plugins,
            HookCaller caller,
            Executor loops,
            NodeEnvironment ambient) {
        HookDelivery hooks = HookDelivery.start(
                new HookDelivery.Parts(replica, events, caller, HookBodies::of, ambient.nanos()), loops);
        return new EventPublisher(Listeners.startInstalled(events, plugins), hooks);
    }

    @Override
    public void close() {
        listeners.close();
        hooks.close();
    }
}
