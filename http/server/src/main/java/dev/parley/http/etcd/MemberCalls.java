package dev.parley.http.etcd;

import dev.parley.coordination.zookeeper.voters.VoterChange;
import dev.parley.http.api.cluster.Voters;
import dev.parley.http.api.cluster.Voters.ChangeResult;
import dev.parley.http.etcd.EtcdFailure.Code;
import dev.parley.http.etcd.message.HeaderResponse;
import dev.parley.http.etcd.message.Member;
import dev.parley.http.etcd.message.MemberListRequest;
import dev.parley.http.etcd.message.MemberRequest;
import dev.parley.http.etcd.message.MembersResponse;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Members;

/** The service {@code Cluster}. What etcd calls a learner is a member without a vote. */
record MemberCalls(EtcdNode node, StateAccess store, Headers headers) {
    /** With an external ZooKeeper no node votes, but none is a learner either: clients would stop using it. */
    static boolean isLearner(Voters voters, String name) {
        return voters.count().filter(count -> count.seatOf(name).isEmpty()).isPresent();
    }

    MembersResponse list(MemberListRequest request, CallScope scope) {
        MembersResponse.Builder answer = MembersResponse.newBuilder().setHeader(headers.withoutRevision());
        try (StateView view = store.open(!request.getLinearizable(), scope)) {
            Members.all(view)
                    .forEach(member -> answer.addMembers(Member.newBuilder()
                            .setID(Headers.idOf(member.node()))
                            .setName(member.node())
                            .addPeerURLs(member.url())
                            .addClientURLs(member.url())
                            .setIsLearner(isLearner(voters(), member.node()))));
        }
        return answer.build();
    }

    MembersResponse promote(MemberRequest request, CallScope scope) {
        String name = nameOf(request.getID(), scope);
        if (!isLearner(voters(), name)) {
            throw EtcdFailure.etcd(Code.FAILED_PRECONDITION, "can only promote a learner member");
        }
        change(VoterChange.promote(name), scope);
        return list(MemberListRequest.getDefaultInstance(), scope);
    }

    /** As with {@code DELETE /v1/members/ID}, a cluster that still has its founding voters keeps the seat for an empty replacement. */
    MembersResponse remove(MemberRequest request, CallScope scope) {
        String name = nameOf(request.getID(), scope);
        if (node.facts().alive().contains(name)) {
            throw EtcdFailure.of(Code.FAILED_PRECONDITION, "member " + name + " is still running; stop it first");
        }
        if (voters().haveChanged() && !isLearner(voters(), name)) {
            change(VoterChange.demote(name), scope);
        }
        store.submit(new MemberCommand.RemoveMember(name), scope);
        return list(MemberListRequest.getDefaultInstance(), scope);
    }

    /** Nodes join by themselves, with the address that is configured. */
    HeaderResponse update(MemberRequest request, CallScope scope) {
        throw EtcdFailure.unimplemented("member " + nameOf(request.getID(), scope)
                + " cannot be updated through the API; change that node's settings instead");
    }

    private Voters voters() {
        return node.facts().voters();
    }

    private void change(VoterChange change, CallScope scope) {
        switch (voters().change(change, scope.timeout())) {
            case ChangeResult.Committed committed -> {}
            case ChangeResult.Refused(String reason) -> throw EtcdFailure.of(Code.FAILED_PRECONDITION, reason);
            case ChangeResult.Unavailable unavailable -> throw EtcdFailure.of(Refusal.NO_QUORUM);
            case ChangeResult.Unknown unknown -> throw EtcdFailure.timedOut();
        }
    }

    private String nameOf(long id, CallScope scope) {
        try (StateView view = store.open(false, scope)) {
            return Members.all(view).stream()
                    .map(Members.Member::node)
                    .filter(name -> Headers.idOf(name) == id)
                    .findFirst()
                    .orElseThrow(() -> EtcdFailure.etcd(Code.NOT_FOUND, "member not found"));
        }
    }
}
