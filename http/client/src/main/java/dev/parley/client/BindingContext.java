package dev.parley.client;

import dev.parley.client.config.RejectionReasons;
import dev.parley.client.instance.ReportLedger;

/** What all bindings of one client share. */
record BindingContext(Nodes nodes, ReportLedger ledger, RejectionReasons reasons) {
    BindingContext(Nodes nodes) {
        this(nodes, new ReportLedger(), new RejectionReasons());
    }
}
