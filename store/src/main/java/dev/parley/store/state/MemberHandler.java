package dev.parley.store.state;

import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.MemberCommand.ClaimLeadership;
import dev.parley.store.command.MemberCommand.CloseWriter;
import dev.parley.store.command.MemberCommand.DeclareStore;
import dev.parley.store.command.MemberCommand.RegisterMember;
import dev.parley.store.command.MemberCommand.RemoveMember;
import dev.parley.store.command.MemberCommand.ReportDurable;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Leadership;
import dev.parley.store.view.LogWriters;
import dev.parley.store.view.Members;
import dev.parley.store.view.Members.Member;
import java.util.Optional;

/** What nodes say of themselves and of each other. They need no leader, so that a cluster without one can elect it. */
final class MemberHandler {
    private static final Outcome ACKNOWLEDGED = new Outcome.Acknowledged();

    private MemberHandler() {}

    static Outcome decide(BatchContext run, MemberCommand command) {
        return switch (command) {
            case RegisterMember register -> register(run, register);
            case RemoveMember remove -> remove(run, remove);
            case DeclareStore declared -> declareStore(run, declared);
            case ReportDurable report -> reportDurable(run, report);
            case ClaimLeadership claim -> claimLeadership(run, claim);
            case CloseWriter close -> closeWriter(run, close);
        };
    }

    private static Outcome register(BatchContext run, RegisterMember register) {
        int agreedLevel = ClusterState.formatLevel(run.map());
        if (register.formatLevel() < agreedLevel) {
            return new Outcome.Superseded(
                    "the log is at format level " + agreedLevel + ", the node reads " + register.formatLevel());
        }
        Optional<Member> former = Members.find(run.map(), register.node());
        Optional<Outcome> full = former.isEmpty() ? run.limitRefusal(CountedLimit.MEMBERS) : Optional.empty();
        if (full.isPresent()) {
            return full.get();
        }
        long durable = former.filter(member -> member.store().equals(register.store()))
                .map(Member::durable)
                .orElse(0L);
        Members.put(
                run.map(),
                new Member(register.node(), register.store(), register.url(), register.formatLevel(), durable));
        return ACKNOWLEDGED;
    }

    /** When the leader is removed from the members, its leadership ends. */
    private static Outcome remove(BatchContext run, RemoveMember remove) {
        if (Members.find(run.map(), remove.node()).isEmpty()) {
            return new Outcome.MemberUnknown(remove.node());
        }
        Members.remove(run.map(), remove.node());
        LogWriters.closeAllOf(run.map(), remove.node());
        LivenessHandler.removed(run, remove.node());
        return ACKNOWLEDGED;
    }

    /** Not a registration: a node that is none yet must not make the log wait for it. */
    private static Outcome declareStore(BatchContext run, DeclareStore declared) {
        Optional<Member> member = Members.find(run.map(), declared.node());
        if (member.isEmpty()) {
            return new Outcome.MemberUnknown(declared.node());
        }
        if (declared.index() >= run.index()) {
            return new Outcome.Superseded("index " + declared.index() + " was not written yet");
        }
        Members.put(
                run.map(),
                new Member(
                        declared.node(),
                        declared.store(),
                        member.get().url(),
                        member.get().formatLevel(),
                        declared.index()));
        return ACKNOWLEDGED;
    }

    private static Outcome reportDurable(BatchContext run, ReportDurable report) {
        Optional<Member> member = Members.find(run.map(), report.node());
        if (member.isEmpty()) {
            return new Outcome.MemberUnknown(report.node());
        }
        if (!member.get().store().equals(report.store())) {
            return new Outcome.Superseded("store " + report.store() + " is not the one registered");
        }
        if (report.index() >= run.index()) {
            return new Outcome.Superseded("index " + report.index() + " was not written yet");
        }
        Members.put(run.map(), member.get().withDurable(report.index()));
        return ACKNOWLEDGED;
    }

    private static Outcome claimLeadership(BatchContext run, ClaimLeadership claim) {
        if (Members.find(run.map(), claim.node()).isEmpty()) {
            return new Outcome.MemberUnknown(claim.node());
        }
        Optional<Leadership> former = Leadership.in(run.map());
        Leadership leadership = new Leadership(run.index(), claim.node(), claim.nonce(), run.atMillis());
        Leadership.put(run.map(), leadership);
        LivenessHandler.elected(run, former, leadership);
        return ACKNOWLEDGED;
    }

    /** Closed already is closed; but an id that a later entry may still get cannot be closed in advance. */
    private static Outcome closeWriter(BatchContext run, CloseWriter close) {
        if (close.writer() >= run.index()) {
            return new Outcome.Superseded("no writer " + close.writer() + " was opened yet");
        }
        LogWriters.close(run.map(), close.writer());
        return ACKNOWLEDGED;
    }
}
