import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.Observers;
import io.etcd.jetcd.watch.WatchEvent;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** {@code Jetcd.java ENDPOINT}: what programs do with jetcd, and what they get. */
final class Jetcd {
    private static final ByteSequence KEY = bytes("jetcd/color");

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private static <T> T get(CompletableFuture<T> answer) throws Exception {
        return answer.get(10, TimeUnit.SECONDS);
    }

    private static void show(String what, Object result) {
        System.out.println(what + ": " + result);
    }

    public static void main(String[] arguments) throws Exception {
        try (Client client = Client.builder().endpoints(arguments[0]).build()) {
            keys(client.getKVClient(), client.getWatchClient());
            leases(client);
            show("members", !get(client.getClusterClient().listMember()).getMembers().isEmpty());
            show("status", get(client.getMaintenanceClient().statusMember(arguments[0])).getLeader() != 0);
        }
        System.exit(0); // some threads of the client go on
    }

    private static void keys(KV keys, Watch watches) throws Exception {
        long revision = get(keys.put(KEY, bytes("blue"))).getHeader().getRevision();
        show("get", get(keys.get(KEY)).getKvs().get(0).getValue());
        BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
        var sinceThen = WatchOption.builder().withRevision(revision).withPrevKV(true).build();
        try (Watch.Watcher watcher = watches.watch(KEY, sinceThen, next -> events.addAll(next.getEvents()))) {
            show(events);
            keys.put(KEY, bytes("green"));
            show(events);
            TxnResponse done = get(keys.txn()
                    .If(new Cmp(KEY, Cmp.Op.EQUAL, CmpTarget.version(2)))
                    .Then(Op.put(KEY, bytes("black"), PutOption.DEFAULT), Op.get(KEY, GetOption.DEFAULT))
                    .commit());
            show("transaction", done.isSucceeded() + " " + done.getGetResponses().get(0).getKvs().get(0).getValue());
            show(events);
            show("deleted", get(keys.delete(KEY)).getDeleted());
            show(events);
        }
        try {
            get(keys.get(KEY, GetOption.builder().withRevision(revision + 1_000_000).build()));
        } catch (ExecutionException refused) {
            show("revision to come", refused.getCause());
        }
    }

    private static void show(BlockingQueue<WatchEvent> events) throws InterruptedException {
        WatchEvent event = events.poll(10, TimeUnit.SECONDS);
        show(event.getEventType().toString(), event.getKeyValue().getValue() + " after " + event.getPrevKV().getValue());
    }

    private static void leases(Client client) throws Exception {
        long lease = get(client.getLeaseClient().grant(20)).getID();
        BlockingQueue<Long> kept = new LinkedBlockingQueue<>();
        try (var keptAlive = client.getLeaseClient().keepAlive(lease, Observers.observer(answer -> kept.add(answer.getTTL())))) {
            show("kept alive", kept.poll(10, TimeUnit.SECONDS));
            ByteSequence lock = get(client.getLockClient().lock(bytes("jetcd-lock"), lease)).getKey();
            show("locked", lock.equals(bytes("jetcd-lock/" + Long.toHexString(lease))));
            get(client.getLockClient().unlock(lock));
            ByteSequence election = bytes("jetcd-election");
            LeaderKey leader = get(client.getElectionClient().campaign(election, lease, bytes("me"))).getLeader();
            get(client.getElectionClient().proclaim(leader, bytes("still me")));
            show("leader", get(client.getElectionClient().leader(election)).getKv().getValue());
            get(client.getElectionClient().resign(leader));
        }
        get(client.getLeaseClient().revoke(lease));
        try {
            get(client.getLeaseClient().revoke(lease));
        } catch (ExecutionException refused) {
            show("revoked again", refused.getCause());
        }
    }
}
