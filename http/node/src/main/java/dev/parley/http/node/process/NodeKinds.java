package dev.parley.http.node.process;

import dev.parley.coordination.outgoing.OutgoingPost;
import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.Kinds;
import dev.parley.coordination.process.ReplicaJobLog;
import dev.parley.coordination.process.callback.CallbackKind;
import dev.parley.coordination.process.callback.Calls;
import dev.parley.coordination.process.callback.Hosts;
import dev.parley.coordination.process.callback.ReplicaWorkerLog;
import dev.parley.coordination.process.command.CommandKind;
import dev.parley.coordination.process.command.Programs;
import dev.parley.coordination.process.cron.Actions;
import dev.parley.coordination.process.cron.Cron;
import dev.parley.coordination.process.host.OutputConfig;
import dev.parley.coordination.process.kind.InstalledKinds;
import dev.parley.http.node.config.ProcessSettings;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.store.replica.Replica;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The kinds of this node, with what its configuration lets them do. */
final class NodeKinds implements AutoCloseable {
    private final ProcessSettings config;
    private final Programs programs;
    private final Kinds kinds;
    private final CallbackKind callbacks;

    private NodeKinds(
            ProcessSettings config,
            List<Kind> plugins,
            Programs programs,
            Calls calls,
            Replica replica,
            NodeEnvironment ambient) {
        this.config = config;
        this.programs = programs;
        var hosts = new Hosts(config.callbackHosts());
        this.callbacks = new CallbackKind(hosts, calls, new ReplicaWorkerLog(replica), ambient.nanos());
        var actions = new Actions(hosts, calls, CommandKind.byName(config.commands()), programs);
        List<Kind> all = new ArrayList<>(List.of(
                new CommandKind(config.commands(), programs),
                callbacks,
                InstalledKinds.of(new Cron(
                        actions, new ReplicaJobLog(replica), ambient.epochMillis(), ambient.nanos(), ambient.ids()))));
        all.addAll(plugins);
        this.kinds = InstalledKinds.with(all);
    }

    static NodeKinds open(
            ProcessSettings config,
            List<Kind> plugins,
            Programs programs,
            OutgoingPost outgoing,
            Replica replica,
            NodeEnvironment ambient) {
        return new NodeKinds(config, plugins, programs, new Calls(outgoing), replica, ambient);
    }

    Kinds kinds() {
        return kinds;
    }

    CallbackKind callbacks() {
        return callbacks;
    }

    OutputConfig output(Path directory) {
        return new OutputConfig(directory, config.outputFileBytesMax(), config.outputFilesMax());
    }

    /** Kills the programs that run. May be called twice. */
    @Override
    public void close() {
        programs.close();
    }
}
