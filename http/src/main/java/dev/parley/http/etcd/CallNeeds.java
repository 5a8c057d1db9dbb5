package dev.parley.http.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.parley.http.api.resource.Caller;
import dev.parley.http.etcd.EtcdCall.Serving;
import dev.parley.http.etcd.message.AuthRoleGrantRequest;
import dev.parley.http.etcd.message.AuthRoleRequest;
import dev.parley.http.etcd.message.AuthRoleRevokeRequest;
import dev.parley.http.etcd.message.AuthUserAddRequest;
import dev.parley.http.etcd.message.AuthUserPasswordRequest;
import dev.parley.http.etcd.message.AuthUserRevokeRequest;
import dev.parley.http.etcd.message.AuthUserRoleRequest;
import dev.parley.http.etcd.message.LeaderRequest;
import dev.parley.http.etcd.message.RangeRequest;
import dev.parley.http.etcd.message.TxnRequest;
import dev.parley.http.etcd.message.WatchRequest;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.view.CommandNeeds;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The rights that calls of the etcd API take, by what their messages ask for. What becomes a command is judged with that, as it is for every
 * other API.
 */
final class CallNeeds {
    private static final String LOGIN = "etcdserverpb.Auth/Authenticate";

    /** What clients ask before they say who they are, and etcd tells them. */
    private static final Set<String> OPEN = Set.of(
            LOGIN,
            "etcdserverpb.Cluster/MemberList",
            "etcdserverpb.Maintenance/Status",
            "etcdserverpb.Maintenance/Alarm",
            "etcdserverpb.Auth/AuthStatus");

    /** All others may change something. */
    private static final Set<String> READS = Set.of(
            "etcdserverpb.KV/Range",
            "etcdserverpb.Watch/Watch",
            "etcdserverpb.Lease/LeaseLeases",
            "etcdserverpb.Lease/LeaseTimeToLive",
            "etcdserverpb.Cluster/MemberList",
            "etcdserverpb.Maintenance/Status",
            "etcdserverpb.Maintenance/Alarm",
            "etcdserverpb.Maintenance/Hash",
            "etcdserverpb.Maintenance/HashKV",
            "etcdserverpb.Maintenance/Snapshot",
            "etcdserverpb.Auth/AuthStatus",
            "etcdserverpb.Auth/UserGet",
            "etcdserverpb.Auth/UserList",
            "etcdserverpb.Auth/RoleGet",
            "etcdserverpb.Auth/RoleList",
            "v3electionpb.Election/Leader",
            "v3electionpb.Election/Observe");

    /** Nobody has it who has not said who asks, while rights are enforced. */
    private static final Need ANYTHING = new Need.Somewhere(Verb.READ, AccessKind.KEY);

    private CallNeeds() {}

    /** The same call, which asks for rights before it is served. */
    static EtcdCall guarded(EtcdCall call) {
        Serving serving =
                switch (call.serving()) {
                    case Serving.Single single ->
                        new Serving.Single((request, scope) -> {
                            require(call.rpc(), request);
                            return single.answer().apply(request, scope);
                        });
                    case Serving.Stream stream ->
                        new Serving.Stream(
                                exchange -> stream.serve().accept(new GuardedExchange(call.rpc(), exchange)),
                                stream.lasting());
                };
        return new EtcdCall(call.path(), call.rpc(), call.request(), serving);
    }

    private static void require(String rpc, Message message) {
        Caller caller = Caller.current();
        caller.trail().serve("/" + rpc, !READS.contains(rpc));
        if (caller == Caller.ANYBODY || rpc.equals(LOGIN)) {
            return;
        }
        if (caller.isMistaken()) {
            throw EtcdFailure.wrongToken();
        }
        if (caller.user().isEmpty() && !OPEN.contains(rpc) && !caller.may(ANYTHING)) {
            caller.trail().refused();
            throw EtcdFailure.invalid("user name is empty");
        }
        of(rpc, message).forEach(caller::require);
    }

    private static List<Need> of(String rpc, Message message) {
        return switch (message) {
            case RangeRequest range -> List.of(read(range.getKey(), range.getRangeEnd()));
            case TxnRequest transaction -> CommandNeeds.ofKeys(KeyRequests.transaction(transaction));
            case WatchRequest watch
            when watch.hasCreateRequest() ->
                List.of(read(
                        watch.getCreateRequest().getKey(),
                        watch.getCreateRequest().getRangeEnd()));
            case LeaderRequest leader ->
                List.of(Need.of(Verb.READ, AccessKind.KEY, WaitingKeys.below(KeyRequests.bytes(leader.getName()))));
            // Whoever may not change users must not find out by trying who is there.
            case AuthUserAddRequest add -> manage(add.getName());
            case AuthUserPasswordRequest named when !rpc.equals("etcdserverpb.Auth/UserGet") -> manage(named.getName());
            case AuthUserRoleRequest grant -> manage(grant.getUser());
            case AuthUserRevokeRequest revoke -> manage(revoke.getName());
            case AuthRoleRequest role when rpc.equals("etcdserverpb.Auth/RoleDelete") -> manage(role.getRole());
            case AuthRoleGrantRequest grant -> manage(grant.getName());
            case AuthRoleRevokeRequest revoke -> manage(revoke.getRole());
            default -> ofService(rpc);
        };
    }

    private static Need read(ByteString key, ByteString end) {
        return Need.of(Verb.READ, AccessKind.KEY, KeyRequests.range(key, end));
    }

    private static List<Need> manage(String name) {
        KeyRange names = Bounds.isName(name) ? KeyRange.single(Key.of(name)) : KeyRange.ALL;
        return List.of(Need.of(Verb.MANAGE, AccessKind.ACCESS, names));
    }

    private static List<Need> ofService(String rpc) {
        return switch (rpc) {
            case "etcdserverpb.Auth/AuthEnable", "etcdserverpb.Auth/AuthDisable" -> manage("mode");
            case "etcdserverpb.Lease/LeaseLeases", "etcdserverpb.Lease/LeaseTimeToLive" ->
                List.of(new Need.Somewhere(Verb.READ, AccessKind.KEY));
            case "etcdserverpb.Maintenance/Snapshot" -> List.of(Need.ofCluster(Verb.MANAGE));
            case "etcdserverpb.Maintenance/Hash", "etcdserverpb.Maintenance/HashKV" ->
                List.of(Need.ofCluster(Verb.READ));
            case "etcdserverpb.KV/Compact",
                    "etcdserverpb.Cluster/MemberRemove",
                    "etcdserverpb.Cluster/MemberUpdate",
                    "etcdserverpb.Cluster/MemberPromote",
                    "etcdserverpb.Maintenance/Defragment",
                    "etcdserverpb.Maintenance/MoveLeader" -> List.of(Need.ofCluster(Verb.WRITE));
            default -> List.of();
        };
    }

    /** Asks for the rights of each message that the client sends. */
    private record GuardedExchange(String rpc, EtcdExchange exchange) implements EtcdExchange {
        @Override
        public <M extends Message> Optional<M> next(M type) {
            Optional<M> next = exchange.next(type);
            next.ifPresent(message -> require(rpc, message));
            return next;
        }

        @Override
        public void send(Message message) {
            exchange.send(message);
        }

        @Override
        public void end(EtcdFailure why) {
            exchange.end(why);
        }

        @Override
        public CallScope scope() {
            return exchange.scope();
        }
    }
}
