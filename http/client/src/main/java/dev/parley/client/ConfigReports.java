package dev.parley.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.client.config.RejectionReasons;
import dev.parley.client.config.ReportLedger;
import dev.parley.client.config.ReportLedger.Account;
import dev.parley.client.config.ReportLedger.Verdict;
import dev.parley.client.failover.ClientRequest;
import java.lang.System.Logger.Level;
import java.util.Optional;

/** Tells the cluster which configuration this program uses, or why it rejects one. All bindings of a client share one instance. */
final class ConfigReports {
    private static final System.Logger LOG = System.getLogger(ConfigReports.class.getName());

    private final Nodes nodes;
    private final ReportLedger ledger = new ReportLedger();
    private final RejectionReasons reasons = new RejectionReasons();

    ConfigReports(Nodes nodes) {
        this.nodes = nodes;
    }

    Account open(String subject) {
        return ledger.open(subject);
    }

    BindingTrials trials(String session, BindingTrials.Subject subject) {
        return new BindingTrials(nodes, session, subject);
    }

    RejectionReasons reasons() {
        return reasons;
    }

    /** Sends the reports that a binding owes. Returns false if no node took one of them, so that the caller should try again. */
    boolean flush(Account account) {
        for (String scope : account.unsent()) {
            if (!send(scope)) {
                return false;
            }
            account.markSent(scope);
        }
        return true;
    }

    /** Synchronized so that one binding's older "applied" cannot overtake another binding's rejection. */
    private synchronized boolean send(String scope) {
        Optional<Verdict> report = ledger.report(scope);
        if (report.isEmpty()) {
            return true;
        }
        Optional<String> rejection = report.get().rejection();
        ObjectNode body = NodeReply.JSON
                .createObjectNode()
                .put("client", nodes.settings().name())
                .put(scope.endsWith("/") ? "prefix" : "path", scope)
                .put("revision", report.get().revision())
                .put("status", rejection.isPresent() ? "rejected" : "applied");
        rejection.ifPresent(reason -> body.put("reason", reason));
        try {
            nodes.send(ClientRequest.post("/v1/config-acks", body));
            return true;
        } catch (ParleyException failure) {
            boolean refused = !failure.type().isEmpty() || failure.isDenied();
            if (refused) {
                LOG.log(Level.WARNING, "the cluster refused the report on " + scope + ": " + failure.getMessage());
            }
            return refused;
        }
    }
}
