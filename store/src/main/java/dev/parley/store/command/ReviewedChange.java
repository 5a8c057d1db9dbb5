package dev.parley.store.command;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.Propose;
import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Malformed;
import dev.parley.store.rollout.RolloutPlan;
import java.util.List;
import java.util.Optional;

/**
 * What a review asks for: changes of entries, changes of the schemas of prefixes, or both.
 *
 * @param entries its timeout is replaced with that of the last approval
 * @param effect empty if the review is closed, or was opened below format level 13
 */
public record ReviewedChange(
        Optional<ProposeChecked> entries, List<SchemaEdit> schemas, String comment, Optional<Effect> effect) {

    public static final int SCHEMAS_MAX = 200;

    /**
     * What the change meant for the applications when the review was opened. The state machine knows no JSON and cannot merge layers, so
     * the nodes compute and compare the digest.
     *
     * @param revision at which the digest was computed
     */
    public record Effect(Bytes digest, long revision) {

        public Effect {
            Bounds.size("digest", digest, Limits.FINGERPRINT_BYTES_MAX);
            Bounds.notNegative("revision", revision);
        }
    }

    public ReviewedChange {
        schemas = Bounds.list("schemas", schemas, SCHEMAS_MAX);
        Bounds.text("comment", comment);
        if (entries.isEmpty() && schemas.isEmpty()) {
            throw new IllegalArgumentException("a review must change an entry or a schema");
        }
        if (schemas.stream().map(SchemaEdit::prefix).distinct().count() < schemas.size()) {
            throw new IllegalArgumentException("a review may change a schema only once");
        }
    }

    public static ReviewedChange of(ProposeChecked entries) {
        return new ReviewedChange(
                Optional.of(entries), List.of(), entries.proposal().comment(), Optional.empty());
    }

    public ReviewedChange with(Effect computed) {
        return new ReviewedChange(entries, schemas, comment, Optional.of(computed));
    }

    public ReviewedChange withComment(String text) {
        return new ReviewedChange(
                entries.map(stored -> new ProposeChecked(
                        new Propose(
                                changes(),
                                stored.proposal().quorum(),
                                stored.precondition(),
                                text,
                                stored.proposal().timeoutMillis()),
                        stored.plan(),
                        stored.unchanged(),
                        stored.checkedRevision())),
                schemas,
                text,
                effect);
    }

    public List<ConfigChange> changes() {
        return entries.map(present -> present.proposal().changes()).orElse(List.of());
    }

    public List<Key> paths() {
        return changes().stream().map(ConfigChange::path).toList();
    }

    public List<Key> schemaPrefixes() {
        return schemas.stream().map(SchemaEdit::prefix).toList();
    }

    public Optional<RolloutPlan> plan() {
        return entries.flatMap(ProposeChecked::plan);
    }

    /** What the last approval proposes. For a review with an effect, the condition {@code unchanged} only had to hold when it was opened. */
    public Optional<ProposeChecked> toPropose() {
        return entries.map(stored -> effect.isEmpty()
                ? stored
                : new ProposeChecked(stored.proposal(), stored.plan(), Optional.empty(), stored.checkedRevision()));
    }

    /** Keeps neither the values nor their digest, because a review may have been rejected for containing a secret in plain text. */
    public ReviewedChange withoutValues() {
        List<ConfigChange> paths =
                changes().stream().map(ConfigChange::withoutValue).toList();
        return new ReviewedChange(
                entries.map(stored -> new ProposeChecked(
                        new Propose(paths, stored.proposal().quorum(), stored.precondition(), comment, 0),
                        stored.plan(),
                        Optional.empty(),
                        0)),
                schemas.stream().map(SchemaEdit::withoutSchema).toList(),
                comment,
                Optional.empty());
    }

    public void writeTo(BinaryWriter out) {
        out.flag(entries.isPresent());
        entries.ifPresent(present -> CommandCodec.write(out, present));
        out.i32(schemas.size());
        schemas.forEach(schema -> schema.writeTo(out));
        out.text(comment).flag(effect.isPresent());
        effect.ifPresent(
                present -> out.shortBytes(present.digest().unsafeArray()).i64(present.revision()));
    }

    public static ReviewedChange read(BinaryReader in) {
        return new ReviewedChange(
                in.flag() ? Optional.of(readEntries(in)) : Optional.empty(),
                in.list(SCHEMAS_MAX, () -> SchemaEdit.read(in)),
                in.text(),
                in.flag() ? Optional.of(new Effect(in.shortBytes(), in.i64())) : Optional.empty());
    }

    private static ProposeChecked readEntries(BinaryReader in) {
        if (ConfigCodec.readCommand(in.u8(), in) instanceof ProposeChecked entries) {
            return entries;
        }
        throw new Malformed("the entries of a review are not a proposal");
    }
}
