package dev.parley.http.etcd;

import com.google.protobuf.ByteString;
import dev.parley.http.etcd.message.AlarmRequest;
import dev.parley.http.etcd.message.CampaignRequest;
import dev.parley.http.etcd.message.CompactionRequest;
import dev.parley.http.etcd.message.DeleteRangeRequest;
import dev.parley.http.etcd.message.Empty;
import dev.parley.http.etcd.message.HashKVRequest;
import dev.parley.http.etcd.message.LeaderRequest;
import dev.parley.http.etcd.message.LeaseGrantRequest;
import dev.parley.http.etcd.message.LeaseKeepAliveRequest;
import dev.parley.http.etcd.message.LeaseRevokeRequest;
import dev.parley.http.etcd.message.LeaseTimeToLiveRequest;
import dev.parley.http.etcd.message.LockRequest;
import dev.parley.http.etcd.message.MemberListRequest;
import dev.parley.http.etcd.message.MemberRequest;
import dev.parley.http.etcd.message.MoveLeaderRequest;
import dev.parley.http.etcd.message.ProclaimRequest;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.http.etcd.message.RangeRequest;
import dev.parley.http.etcd.message.ResignRequest;
import dev.parley.http.etcd.message.TxnRequest;
import dev.parley.http.etcd.message.UnlockRequest;
import dev.parley.http.etcd.message.WatchRequest;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.KeyRange;
import dev.parley.store.view.CommandNeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Names all calls of the API, and what each takes. It touches the classes of all messages, see {@link EtcdApi}. */
final class EtcdCalls {
    private static final Need READ_CLUSTER = Need.ofCluster(Verb.READ);
    private static final Need WRITE_CLUSTER = Need.ofCluster(Verb.WRITE);

    private EtcdCalls() {}

    static List<EtcdCall> of(EtcdNode node) {
        StateAccess store = new StateAccess(node.replica(), node.limits(), node.access());
        Headers headers = new Headers(node);
        List<EtcdCall> all = new ArrayList<>();
        all.addAll(keys(new KeyCalls(store, headers, new RangeReplies(node.replica(), headers)), store::hasRevision));
        all.addAll(leases(new LeaseCalls(store, headers), store::hasRevision));
        all.addAll(cluster(new MemberCalls(node, store, headers), new ClusterCalls(node, store, headers)));
        all.add(EtcdCall.answers(
                "maintenance/snapshot",
                "etcdserverpb.Maintenance/Snapshot",
                "start a download of a backup",
                Empty.getDefaultInstance(),
                CallNeeds.toRead(Need.ofCluster(Verb.MANAGE)),
                new SnapshotCalls(node, store)::snapshot));
        all.addAll(locks(new LockCalls(store, headers, node)));
        all.addAll(new AuthCalls(store, headers, node.access()).all());
        WatchCalls watches = new WatchCalls(store, headers, node, new SharedEvents());
        all.add(EtcdCall.stream(
                "watch",
                "etcdserverpb.Watch/Watch",
                "watch keys",
                WatchRequest.getDefaultInstance(),
                CallNeeds.askedWhileReading(),
                true,
                watches::watch));
        return List.copyOf(all);
    }

    private static List<EtcdCall> keys(KeyCalls keys, BooleanSupplier isReady) {
        String service = "etcdserverpb.KV/";
        RangeRequest range = RangeRequest.getDefaultInstance();
        CallNeeds<RangeRequest> toReadRange =
                CallNeeds.toRead(asked -> List.of(read(KeyRequests.range(asked.getKey(), asked.getRangeEnd()))));
        return List.of(
                EtcdCall.deferred(
                        "kv/range",
                        service + "Range",
                        "read keys[ at <object>]",
                        range,
                        toReadRange,
                        keys::range,
                        isReady),
                EtcdCall.deferred(
                        "kv/put",
                        service + "Put",
                        "set a key[ named <object>]",
                        PutRequest.getDefaultInstance(),
                        CallNeeds.ofCommands(),
                        keys::put,
                        isReady),
                EtcdCall.deferred(
                        "kv/deleterange",
                        service + "DeleteRange",
                        "delete keys[ at <object>]",
                        DeleteRangeRequest.getDefaultInstance(),
                        CallNeeds.ofCommands(),
                        keys::deleteRange,
                        isReady),
                EtcdCall.deferred(
                        "kv/txn",
                        service + "Txn",
                        "run a transaction[ on <objects>]",
                        TxnRequest.getDefaultInstance(),
                        // One that only reads becomes no command.
                        CallNeeds.toChange(transaction -> CommandNeeds.ofKeys(KeyRequests.transaction(transaction))),
                        keys::transaction,
                        isReady),
                EtcdCall.single(
                        "kv/compaction",
                        service + "Compact",
                        "compact the history",
                        CompactionRequest.getDefaultInstance(),
                        CallNeeds.toChange(WRITE_CLUSTER),
                        keys::compact),
                EtcdCall.answers(
                        "kv/rangestream",
                        service + "RangeStream",
                        "read keys[ at <object>]",
                        range,
                        toReadRange,
                        keys::rangeStream));
    }

    private static List<EtcdCall> leases(LeaseCalls leases, BooleanSupplier isReady) {
        String service = "etcdserverpb.Lease/";
        return List.of(
                EtcdCall.deferred(
                        "lease/grant",
                        service + "LeaseGrant",
                        "create a lease",
                        LeaseGrantRequest.getDefaultInstance(),
                        CallNeeds.ofCommands(),
                        leases::grant,
                        isReady),
                EtcdCall.deferred(
                        "lease/revoke",
                        service + "LeaseRevoke",
                        "revoke a lease",
                        LeaseRevokeRequest.getDefaultInstance(),
                        CallNeeds.ofCommands(),
                        leases::revoke,
                        isReady),
                EtcdCall.single(
                        "lease/timetolive",
                        service + "LeaseTimeToLive",
                        "read a lease",
                        LeaseTimeToLiveRequest.getDefaultInstance(),
                        CallNeeds.askedWhileReading(),
                        leases::timeToLive),
                EtcdCall.single(
                        "lease/leases",
                        service + "LeaseLeases",
                        "list the leases",
                        Empty.getDefaultInstance(),
                        CallNeeds.toRead(LeaseCalls.READ_SOME_KEY),
                        leases::leases),
                EtcdCall.stream(
                        "lease/keepalive",
                        service + "LeaseKeepAlive",
                        "start renewing leases",
                        LeaseKeepAliveRequest.getDefaultInstance(),
                        CallNeeds.ofCommands(),
                        false,
                        leases::keepAlive));
    }

    private static List<EtcdCall> cluster(MemberCalls memberCalls, ClusterCalls cluster) {
        String members = "etcdserverpb.Cluster/";
        String service = "etcdserverpb.Maintenance/";
        MemberRequest member = MemberRequest.getDefaultInstance();
        Empty nothing = Empty.getDefaultInstance();
        return List.of(
                EtcdCall.single(
                        "cluster/member/list",
                        members + "MemberList",
                        "list the members",
                        MemberListRequest.getDefaultInstance(),
                        CallNeeds.anyUser(),
                        memberCalls::list),
                EtcdCall.single(
                        "cluster/member/remove",
                        members + "MemberRemove",
                        "remove a member",
                        member,
                        CallNeeds.toChange(WRITE_CLUSTER),
                        memberCalls::remove),
                EtcdCall.single(
                        "cluster/member/update",
                        members + "MemberUpdate",
                        "update a member",
                        member,
                        CallNeeds.toChange(WRITE_CLUSTER),
                        memberCalls::update),
                EtcdCall.single(
                        "cluster/member/promote",
                        members + "MemberPromote",
                        "promote a member",
                        member,
                        CallNeeds.toChange(WRITE_CLUSTER),
                        memberCalls::promote),
                EtcdCall.refused(
                        "cluster/member/add",
                        members + "MemberAdd",
                        "add a member",
                        CallNeeds.toChange(WRITE_CLUSTER),
                        EtcdFailure.unimplemented(
                                "adding a member is not supported; start a node with this cluster's address,"
                                        + " and it joins automatically")),
                EtcdCall.single(
                        "maintenance/status",
                        service + "Status",
                        "read the node's status",
                        nothing,
                        CallNeeds.anyUser(),
                        cluster::status),
                EtcdCall.single(
                        "maintenance/alarm",
                        service + "Alarm",
                        "ask about alarms",
                        AlarmRequest.getDefaultInstance(),
                        CallNeeds.anyUser(),
                        cluster::alarm),
                EtcdCall.single(
                        "maintenance/defragment",
                        service + "Defragment",
                        "request a defragmentation",
                        nothing,
                        CallNeeds.toChange(WRITE_CLUSTER),
                        cluster::defragment),
                EtcdCall.single(
                        "maintenance/hash",
                        service + "Hash",
                        "read the hash of the store",
                        nothing,
                        CallNeeds.toRead(READ_CLUSTER),
                        cluster::hash),
                EtcdCall.single(
                        "maintenance/hashkv",
                        service + "HashKV",
                        "read the hash of the keys",
                        HashKVRequest.getDefaultInstance(),
                        CallNeeds.toRead(READ_CLUSTER),
                        cluster::hashKeys),
                EtcdCall.single(
                        "maintenance/transfer-leadership",
                        service + "MoveLeader",
                        "move the leadership",
                        MoveLeaderRequest.getDefaultInstance(),
                        CallNeeds.toChange(WRITE_CLUSTER),
                        cluster::moveLeader),
                EtcdCall.refused(
                        "maintenance/downgrade",
                        service + "Downgrade",
                        "downgrade the cluster",
                        CallNeeds.toChange(WRITE_CLUSTER),
                        EtcdFailure.unimplemented("downgrades are not supported")));
    }

    private static List<EtcdCall> locks(LockCalls locks) {
        String service = "v3lockpb.Lock/";
        String elections = "v3electionpb.Election/";
        LeaderRequest leader = LeaderRequest.getDefaultInstance();
        CallNeeds<LeaderRequest> toSeeLeader = CallNeeds.toRead(asked -> List.of(read(queue(asked.getName()))));
        return List.of(
                EtcdCall.single(
                        "lock/lock",
                        service + "Lock",
                        "acquire a lock[ at <object>]",
                        LockRequest.getDefaultInstance(),
                        CallNeeds.toChange(lock -> toQueue(lock.getName())),
                        locks::lock),
                EtcdCall.single(
                        "lock/unlock",
                        service + "Unlock",
                        "release a lock[ at <object>]",
                        UnlockRequest.getDefaultInstance(),
                        CallNeeds.ofCommands(),
                        locks::unlock),
                EtcdCall.single(
                        "election/campaign",
                        elections + "Campaign",
                        "campaign in an election[ at <object>]",
                        CampaignRequest.getDefaultInstance(),
                        CallNeeds.toChange(campaign -> toQueue(campaign.getName())),
                        locks::campaign),
                EtcdCall.single(
                        "election/proclaim",
                        elections + "Proclaim",
                        "set a leader's value[ at <object>]",
                        ProclaimRequest.getDefaultInstance(),
                        CallNeeds.ofCommands(),
                        locks::proclaim),
                EtcdCall.single(
                        "election/leader",
                        elections + "Leader",
                        "read an election[ at <object>]",
                        leader,
                        toSeeLeader,
                        locks::leader),
                EtcdCall.single(
                        "election/resign",
                        elections + "Resign",
                        "resign from an election[ at <object>]",
                        ResignRequest.getDefaultInstance(),
                        CallNeeds.ofCommands(),
                        locks::resign),
                EtcdCall.answers(
                        "election/observe",
                        elections + "Observe",
                        "watch an election[ at <object>]",
                        leader,
                        toSeeLeader,
                        locks::observe));
    }

    /** Whoever waits in a queue learns when the others leave it. The name of its own key is not known before it has a lease. */
    private static List<Need> toQueue(ByteString name) {
        return List.of(read(queue(name)), Need.of(Verb.WRITE, AccessKind.KEY, queue(name)));
    }

    private static KeyRange queue(ByteString name) {
        return WaitingKeys.below(KeyRequests.bytes(name));
    }

    private static Need read(KeyRange keys) {
        return Need.of(Verb.READ, AccessKind.KEY, keys);
    }
}
