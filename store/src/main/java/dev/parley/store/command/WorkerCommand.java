package dev.parley.store.command;

import dev.parley.store.data.Bounds;

/** What nodes record about the {@linkplain dev.parley.store.view.Workers workers} of external services. Each command may be repeated. */
public sealed interface WorkerCommand extends Command.SystemCommand {
    @Override
    default int sinceLevel() {
        return EntryCodec.LEVEL_OF_WORKERS;
    }

    /**
     * The node is about to ask a service to start. Gives the placement a fencing token that no worker has had.
     *
     * @param placement the token of the placement on the node that writes this command
     * @param previous the token of the placement's last worker, or 0 if it had none
     */
    @StoredAs(191)
    record BeginWorker(String name, long placement, long previous, String url) implements WorkerCommand {
        public BeginWorker {
            Bounds.name(name);
            Bounds.text("url", url);
        }
    }

    /** The service has started under this lease. Also records a worker that began before the cluster was upgraded. */
    @StoredAs(192)
    record RecordWorkerLease(String name, long token, String url, long lease) implements WorkerCommand {
        public RecordWorkerLease {
            Bounds.name(name);
            Bounds.text("url", url);
        }
    }

    /** Ends the lease of a replaced worker if that is safe, and otherwise reports that the worker may still run. */
    @StoredAs(193)
    record RetireWorker(String name, long token) implements WorkerCommand {
        public RetireWorker {
            Bounds.name(name);
        }
    }

    /** The worker never started, or has been asked to stop often enough. */
    @StoredAs(194)
    record ForgetWorker(String name, long token) implements WorkerCommand {
        public ForgetWorker {
            Bounds.name(name);
        }
    }
}
