package dev.parley.http.etcd;

import dev.parley.http.api.settings.EtcdCompatibility;
import dev.parley.http.etcd.EtcdFailure.Code;
import dev.parley.http.etcd.message.AlarmMember;
import dev.parley.http.etcd.message.AlarmRequest;
import dev.parley.http.etcd.message.AlarmRequest.AlarmAction;
import dev.parley.http.etcd.message.AlarmResponse;
import dev.parley.http.etcd.message.AlarmType;
import dev.parley.http.etcd.message.DowngradeInfo;
import dev.parley.http.etcd.message.Empty;
import dev.parley.http.etcd.message.HashKVRequest;
import dev.parley.http.etcd.message.HashResponse;
import dev.parley.http.etcd.message.HeaderResponse;
import dev.parley.http.etcd.message.MoveLeaderRequest;
import dev.parley.http.etcd.message.StatusResponse;
import dev.parley.store.proof.RevisionTree;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Leadership;
import dev.parley.store.view.Members;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/** The service {@code Maintenance}. */
record ClusterCalls(EtcdNode node, StateAccess store, Headers headers) {
    /** In place of the compaction revision while all history is kept. */
    private static final long NEVER = -1;

    /** Whoever leads writes nothing that others cannot, so there is no reason to choose. */
    HeaderResponse moveLeader(MoveLeaderRequest request, CallScope scope) {
        try (StateView view = store.open(false, scope)) {
            boolean known =
                    Members.all(view).stream().anyMatch(member -> Headers.idOf(member.node()) == request.getTargetID());
            throw known
                    ? EtcdFailure.unimplemented(
                            "choosing the next leader is not supported; use POST /v1/leader:resign to start an"
                                    + " election")
                    : EtcdFailure.etcd(Code.FAILED_PRECONDITION, "bad leader transferee");
        }
    }

    StatusResponse status(Empty request, CallScope scope) {
        Replica.Status status = node.replica().status();
        EtcdCompatibility options = node.options();
        try (StateView view = store.open(true, scope)) {
            long applied = view.position().applied().value();
            long bytes = Math.max(1, node.facts().tableBytes());
            long leader = status.ready()
                    ? Leadership.in(view)
                            .map(office -> Headers.idOf(office.node()))
                            .orElse(0L)
                    : 0; // the state may still name the last one
            List<String> errors = new ArrayList<>();
            if (leader == 0) {
                errors.add(EtcdFailure.noLeader().text());
            }
            alarms(status)
                    .forEach(alarm -> errors.add("memberID:" + Headers.idOf(node.name()) + " alarm:" + alarm + " "));
            return StatusResponse.newBuilder()
                    .setHeader(headers.at(view.position().revision()))
                    .setVersion(options.version())
                    .setStorageVersion(options.reportsStorageVersion() ? options.clusterVersion() : "")
                    .setDowngradeInfo(DowngradeInfo.getDefaultInstance())
                    .setIsLearner(MemberCalls.isLearner(node.facts().voters(), node.name()))
                    .setDbSize(bytes)
                    .setDbSizeInUse(bytes)
                    .setLeader(leader)
                    .setRaftTerm(headers.term())
                    .setRaftIndex(applied)
                    .setRaftAppliedIndex(applied)
                    .addAllErrors(errors)
                    .build();
        }
    }

    private List<AlarmType> alarms(Replica.Status status) {
        List<AlarmType> alarms = new ArrayList<>();
        if (node.facts().isLogFull(status) || node.facts().diskShortage().isPresent()) {
            alarms.add(AlarmType.NOSPACE);
        }
        if (!status.problem().isEmpty()) {
            alarms.add(AlarmType.CORRUPT);
        }
        return alarms;
    }

    /** Alarms of this node. They end with their cause, so there is nothing to switch off. */
    AlarmResponse alarm(AlarmRequest request, CallScope scope) {
        if (request.getAction() == AlarmAction.ACTIVATE) {
            throw EtcdFailure.unimplemented("alarms cannot be raised manually");
        }
        long self = Headers.idOf(node.name());
        AlarmResponse.Builder answer = AlarmResponse.newBuilder();
        if (request.getMemberID() == 0 || request.getMemberID() == self) {
            alarms(node.replica().status()).stream()
                    .filter(alarm -> request.getAlarm() == AlarmType.NONE || request.getAlarm() == alarm)
                    .forEach(alarm -> answer.addAlarms(
                            AlarmMember.newBuilder().setMemberID(self).setAlarm(alarm)));
        }
        return answer.build();
    }

    /** Tables are merged all the time. */
    Empty defragment(Empty request, CallScope scope) {
        return request;
    }

    HashResponse hash(Empty request, CallScope scope) {
        HashResponse all = hashKeys(HashKVRequest.getDefaultInstance(), scope);
        return all.toBuilder().clearCompactRevision().clearHashRevision().build();
    }

    /** A checksum of the digest by which the nodes compare themselves. It is another one than that of an etcd with the same keys. */
    HashResponse hashKeys(HashKVRequest request, CallScope scope) {
        try (StateView view = store.open(true, scope)) {
            long newest = view.position().revision();
            long revision = request.getRevision() > 0 ? request.getRevision() : newest;
            RevisionTree tree = new RevisionTree(view);
            if (revision > newest) {
                throw EtcdFailure.ahead();
            }
            if (revision < tree.first()) {
                throw EtcdFailure.compacted();
            }
            long compacted = ClusterState.compactionRevision(view);
            CRC32 checksum = new CRC32(); // which is not 0 while there are no keys
            checksum.update(tree.digest(revision).toHash().unsafeArray());
            return HashResponse.newBuilder()
                    .setHeader(headers.at(newest))
                    .setHash((int) checksum.getValue())
                    .setCompactRevision(compacted == 0 ? NEVER : compacted)
                    .setHashRevision(revision)
                    .build();
        }
    }
}
