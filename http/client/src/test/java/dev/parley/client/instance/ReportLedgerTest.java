package dev.parley.client.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.client.instance.ReportLedger.Account;
import dev.parley.client.instance.ReportLedger.Verdict;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReportLedgerTest {
    private static final String LAYER = "orders/prod/";

    private final ReportLedger ledger = new ReportLedger();
    private final Account db = ledger.open("db/");
    private final Account log = ledger.open("log/");

    private static Verdict applied(long revision, String version) {
        return new Verdict(revision, version, Optional.empty());
    }

    private static Verdict rejected(long revision, String version) {
        return new Verdict(revision, version, Optional.of("too large"));
    }

    private void assertReport(Verdict expected) {
        assertEquals(Optional.of(expected), ledger.report(LAYER));
    }

    @Test
    void aRejectionStandsUntilItsOwnBindingAppliesAValue() {
        db.record(LAYER, rejected(5, "a"));
        log.record(LAYER, applied(6, "a"));
        log.record(LAYER, applied(8, "b"));
        assertReport(rejected(5, "a"));
        db.record(LAYER, applied(9, "b"));
        assertReport(applied(8, "b"));
    }

    @Test
    void aRevisionIsAppliedOnlyWhenNoOpenBindingIsBehind() {
        db.record(LAYER, applied(2, "a"));
        db.markSent(LAYER);
        log.record(LAYER, applied(5, "b"));
        assertReport(applied(2, "a"));
        db.close();
        assertReport(applied(5, "b"));
        assertEquals(Set.of(LAYER), db.unsent());
    }

    @Test
    void theRejectionOfAClosedBindingStandsUntilTheLayerChanges() {
        db.record(LAYER, rejected(5, "b"));
        db.close();
        log.record(LAYER, applied(4, "a"));
        log.record(LAYER, applied(6, "b"));
        assertReport(rejected(5, "b"));
        log.record(LAYER, applied(8, "c"));
        assertReport(applied(8, "c"));
    }

    @Test
    void bindingTheSameThingAgainReplacesItsRejection() {
        db.record(LAYER, rejected(5, "a"));
        db.close();
        ledger.open("db/").record(LAYER, applied(5, "a"));
        assertReport(applied(5, "a"));
    }
}
