package dev.parley.store.rollout;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.merkle.Sha256;
import java.util.List;

/**
 * Which clients a stage of a roll-out adds: so many percent of those that have the labels, or a number of instances of each target.
 *
 * @param percent 1 to 100; 0 if the stage has a number of {@code instances}, which the cluster {@linkplain Pick picks}
 * @param labels that a client must have, all of them; empty for every client
 */
public record Audience(int percent, List<String> labels, int instances) {
    public static final int EVERYBODY = 100;

    public Audience {
        Bounds.within("instances", instances, 0, Limits.STAGE_INSTANCES_MAX);
        Bounds.within("percent", percent, instances > 0 ? 0 : 1, instances > 0 ? 0 : EVERYBODY);
        labels = Bounds.list("labels", labels, Limits.LABELS_MAX);
        labels.forEach(label -> Bounds.text("label", label));
    }

    public Audience(int percent, List<String> labels) {
        this(percent, labels, 0);
    }

    public static Audience ofInstances(int instances, List<String> labels) {
        return new Audience(0, labels, instances);
    }

    public boolean isEverybody() {
        return percent == EVERYBODY && labels.isEmpty();
    }

    boolean includes(long rollout, ConfigClient client) {
        return client.labels().containsAll(labels) && draws(rollout, client.name());
    }

    /** A client keeps its place among the hundred for the whole roll-out, so a higher percentage only adds clients. */
    public boolean draws(long rollout, String client) {
        return percent == EVERYBODY || placeOf(rollout, client) < percent;
    }

    /** 0 to 99. Another roll-out begins with other clients. */
    public static long placeOf(long rollout, String client) {
        Bytes hashed = new BinaryWriter(64).i64(rollout).text(client).toBytes();
        byte[] digest = Sha256.begin().digest(hashed.unsafeArray());
        return Long.remainderUnsigned(new BinaryReader(Bytes.wrap(digest)).i64(), EVERYBODY);
    }

    void writeTo(BinaryWriter out) {
        out.u8(percent).i32(labels.size());
        labels.forEach(out::text);
        if (percent == 0) {
            out.u8(instances);
        }
    }

    static Audience read(BinaryReader in) {
        int percent = in.u8();
        return new Audience(percent, in.list(Limits.LABELS_MAX, in::text), percent == 0 ? in.u8() : 0);
    }
}
