package dev.parley.client.instance;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Combines the verdicts of a client's bindings into one report for each scope.
 *
 * <p>The cluster keeps only the last report of a client about a path or prefix, and all bindings of an application report on the same
 * layers. A scope is therefore rejected as long as any binding rejects it, and otherwise applied up to the revision that the slowest
 * binding has reached.
 *
 * <p>A rejection outlives its binding, so that neither a failed {@code bind} nor the order in which a program closes its bindings
 * turns it into "applied". It ends when the scope changes, or when the same thing is bound again.
 */
public final class ReportLedger {
    private final Map<String, Map<Account, Verdict>> verdictsByScope = new HashMap<>();
    private final Set<Account> openAccounts = new HashSet<>();

    /** Held while a report is sent, so that one binding's older "applied" cannot overtake another binding's rejection. */
    private final ReentrantLock sending = new ReentrantLock();

    /**
     * @param version of the scope's entries at that revision
     * @param rejection the reason, or empty if the revision was applied
     */
    public record Verdict(long revision, String version, Optional<String> rejection) {}

    /** Returns what the cluster should be told about a scope, if any binding has a verdict on it. */
    public synchronized Optional<Verdict> report(String scope) {
        var verdicts = verdictsByScope.getOrDefault(scope, Map.of()).values();
        Comparator<Verdict> byRevision = Comparator.comparingLong(Verdict::revision);
        return verdicts.stream()
                .filter(verdict -> verdict.rejection().isPresent())
                .max(byRevision)
                .or(() -> verdicts.stream().min(byRevision));
    }

    /** @param subject what is bound, and to which type */
    public synchronized Account open(String subject) {
        Account account = new Account(subject);
        openAccounts.add(account);
        return account;
    }

    /** The verdicts of one binding. */
    public final class Account {
        private final String subject;
        private final Set<String> unsent = new HashSet<>();
        private boolean closed;

        private Account(String subject) {
            this.subject = subject;
        }

        public void record(String scope, Verdict verdict) {
            synchronized (ReportLedger.this) {
                if (closed) {
                    return;
                }
                Map<Account, Verdict> verdicts = verdictsByScope.computeIfAbsent(scope, key -> new HashMap<>());
                verdicts.entrySet().removeIf(old -> old.getKey().closed && supersedes(verdict, old));
                verdicts.put(this, verdict);
                unsent.add(scope);
            }
        }

        private boolean supersedes(Verdict verdict, Map.Entry<Account, Verdict> old) {
            return old.getKey().subject.equals(subject)
                    || (verdict.revision() > old.getValue().revision()
                            && !verdict.version().equals(old.getValue().version()));
        }

        /** Returns the scopes whose report this binding still has to send. */
        public Set<String> unsent() {
            synchronized (ReportLedger.this) {
                return new TreeSet<>(unsent);
            }
        }

        /** Sends the reports that this binding owes. If {@code send} throws, the rest are still owed. */
        public void flush(BiConsumer<String, Verdict> send) {
            for (String scope : unsent()) {
                sending.lock();
                try {
                    report(scope).ifPresent(verdict -> send.accept(scope, verdict));
                } finally {
                    sending.unlock();
                }
                markSent(scope);
            }
        }

        /** Whether other bindings report under the same name, or have left a rejection behind. */
        public boolean isShared() {
            synchronized (ReportLedger.this) {
                return Stream.concat(
                                openAccounts.stream(),
                                verdictsByScope.values().stream().flatMap(verdicts -> verdicts.keySet().stream()))
                        .anyMatch(account -> account != this);
            }
        }

        public void markSent(String scope) {
            synchronized (ReportLedger.this) {
                unsent.remove(scope);
            }
        }

        /** Stops holding back the reports of other bindings. Those that change as a result become {@link #unsent}. */
        public void close() {
            synchronized (ReportLedger.this) {
                closed = true;
                openAccounts.remove(this);
                verdictsByScope.forEach((scope, verdicts) -> {
                    Verdict own = verdicts.get(this);
                    if (own != null && own.rejection().isEmpty()) {
                        verdicts.remove(this);
                        if (verdicts.values().stream().anyMatch(other -> other.revision() > own.revision())) {
                            unsent.add(scope);
                        }
                    }
                });
                verdictsByScope.values().removeIf(Map::isEmpty);
            }
        }
    }
}
