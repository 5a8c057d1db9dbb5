package dev.parley.consistency.fault;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Wipes or damages data of one node while it is down, and starts it again. The fault waits until every node is ready before and afterwards: when two nodes
 * lose data at the same time, more may be lost than the cluster promises to bear.
 */
public final class DiskDamage implements Fault {
    private static final Duration READY_WITHIN = Duration.ofSeconds(20);
    private static final Duration REBUILT_WITHIN = Duration.ofMinutes(1);
    private static final Duration WRITTEN_WITHIN = Duration.ofSeconds(15);

    private static final String JOURNALS = "find gossip/chat -name 'journal-*' -size +3k 2>/dev/null";

    /** A shell function that gives one byte of a file another value. */
    private static final String FLIP =
            "flip() { old=$(dd if=\"$1\" bs=1 skip=$2 count=1 2>/dev/null | od -An -tu1 | tr -d ' '); printf"
                    + " \"\\\\$(printf '%03o' $(( (old + 1) % 256 )))\" | dd of=\"$1\" bs=1 seek=$2 conv=notrunc"
                    + " 2>/dev/null; }\n";

    /** What happens to the data: the file that must be there before, the script that damages it, and what the script's output is followed by. */
    public enum Damage {
        WIPE_ALL("find . -type f", "find . -type f | wc -l; find . -mindepth 1 -delete", "files wiped"),
        WIPE_TABLES("find tables -name '*.table'", "find tables -type f | wc -l; rm -rf tables", "files wiped"),
        WIPE_ZOOKEEPER("find zookeeper -type f", "find zookeeper -type f | wc -l; rm -rf zookeeper", "files wiped"),
        /** One byte of one of the files with tables. PICK and AT are replaced by random numbers. */
        FLIP_BYTE(
                "find tables -name '*.table'",
                FLIP
                        + "f=$(find tables -type f -size +1k | sort | awk '{a[NR]=$0} END{if (NR) print a[1 + PICK %"
                        + " NR]}'); [ -n \"$f\" ] || exit 0; s=$(wc -c <\"$f\"); at=$(( AT % s )); flip \"$f\""
                        + " $at; echo \"$f at $at\"",
                "was corrupted"),
        /** Nine bytes all over the newest journal of chat, so that some messages they hit are nowhere else on this disk. */
        FLIP_CHAT(
                JOURNALS,
                FLIP + "f=$(" + JOURNALS
                        + " | sort -t- -k2 -n | tail -1); [ -n \"$f\" ] || exit 0; s=$(wc -c <\"$f\"); for i in 1"
                        + " 2 3 4 5 6 7 8 9; do flip \"$f\" $(( s * i / 10 )); done; echo \"$f at nine places\"",
                "was corrupted");

        private final String find;
        private final String script;
        private final String result;

        Damage(String find, String script, String result) {
            this.find = find;
            this.script = script;
            this.result = result;
        }
    }

    private final Damage damage;
    private final Optional<Machine> target;
    private String proof = "";
    private boolean begun;

    /** Damages any node. */
    DiskDamage(Damage damage) {
        this(damage, Optional.empty());
    }

    /** Damages this node. */
    public DiskDamage(Damage damage, Machine target) {
        this(damage, Optional.of(target));
    }

    private DiskDamage(Damage damage, Optional<Machine> target) {
        this.damage = damage;
        this.target = target;
    }

    @Override
    public Ability needs() {
        return Ability.DISK;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        proof = "";
        begun = true;
        List<Machine> machines = cluster.machines();
        Polling.require(() -> MachineProbe.areReady(machines), READY_WITHIN, "not every node was ready");
        List<Machine> candidates =
                damage == Damage.WIPE_ZOOKEEPER && cluster.servers().isEmpty() ? cluster.voters() : machines;
        Machine machine = target.orElseGet(() -> candidates.get(random.nextInt(candidates.size())));
        // A node that has just started has nothing but its log, and a journal begins anew whenever tables hold its
        // content.
        Polling.await(() -> !machine.onDisk(damage.find).isBlank(), WRITTEN_WITHIN);
        String script = damage.script
                .replace("PICK", Integer.toString(random.nextInt(1_000)))
                .replace("AT %", 1 + random.nextInt(1_000_000) + " %");
        machine.kill();
        String output;
        try {
            output = machine.onDisk(script).strip();
        } finally {
            machine.start();
        }
        if (output.isEmpty() || output.equals("0")) {
            throw new ClusterException("there was nothing to damage in " + machine.name());
        }
        proof = output + " " + damage.result;
        return machine.name();
    }

    @Override
    public String evidence(Cluster cluster) {
        return proof;
    }

    @Override
    public void end(Cluster cluster) {
        if (begun) {
            Polling.await(() -> MachineProbe.areReady(cluster.machines()), REBUILT_WITHIN);
        }
        begun = false;
    }
}
