package dev.parley.store.data;

import dev.parley.store.rollout.PathTrail;
import dev.parley.store.view.Access;
import dev.parley.store.view.ConfigAck;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Ledgers;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Quotas;
import dev.parley.store.view.Rollout;

/** The parts of the one multi-version map. A code is written to disk and to the log: never reuse one. */
public enum Keyspace {
    /** Keys of users, under {@code /v1/kv}. */
    KV(1),
    /** Leases; the key is the id in decimal digits. */
    LEASE(2),
    /** Configuration, under {@code /v1/config}; the value is a {@link ConfigEntry}. */
    CONFIG(3),
    /** Grants of locks, semaphores and elections, see {@link LockName#grantKey}. */
    LOCK(4),
    /** Entries of ledgers, see {@link Ledgers}. */
    LEDGER(5),
    /** Processes and their placements, see {@link Processes}. */
    PROCESS(6),
    /** Guards; the key is the lock's name, a slash and the guard's id. */
    GUARD(8),
    /** JSON Schemas of the configuration; the key is a prefix of paths. */
    CONFIG_SCHEMA(7),
    /** Proposals to change the configuration, and how they ended; see {@link ConfigProposal#keyOf}. */
    PROPOSAL(9),
    /** Who is told of events, see {@link Hooks}. */
    HOOK(11),
    /** What clients say of the configuration they run, see {@link ConfigAck}. */
    CONFIG_ACK(14),
    /** Messages of chat rooms. Not agreed on: they are in tables of their own, beside those of the agreed state. */
    CHAT(15),
    /** What processes wrote down for themselves, see {@link Processes}. */
    RECORD(13),
    /** Users, roles and tokens, see {@link Access}. */
    ACCESS(16),
    /** Roll-outs of the configuration, named as the proposals that began them, see {@link Rollout}. */
    CONFIG_ROLLOUT(40),
    /** What roll-outs did to a path of the configuration, see {@link PathTrail}. */
    CONFIG_TRAIL(41),
    /** Protections and freezes of the configuration, see {@link Protections}. */
    CONFIG_PROTECTION(42),
    /** Changes of the configuration that were submitted for approval, see {@link Reviews}. */
    CONFIG_REVIEW(43),
    /** The paths of the roll-outs under the same names, see {@link dev.parley.store.view.RolloutPaths}. */
    CONFIG_ROLLOUT_PATHS(44),
    /** How much may be stored below prefixes of keys, see {@link Quotas}. */
    QUOTA(130);

    private final byte code;

    Keyspace(int code) {
        this.code = (byte) code;
    }

    /** @throws Malformed when no keyspace has this code */
    public static Keyspace ofCode(int code) {
        return switch (code) {
            case 1 -> KV;
            case 2 -> LEASE;
            case 3 -> CONFIG;
            case 4 -> LOCK;
            case 5 -> LEDGER;
            case 6 -> PROCESS;
            case 7 -> CONFIG_SCHEMA;
            case 9 -> PROPOSAL;
            case 8 -> GUARD;
            case 11 -> HOOK;
            case 14 -> CONFIG_ACK;
            case 15 -> CHAT;
            case 13 -> RECORD;
            case 16 -> ACCESS;
            case 40 -> CONFIG_ROLLOUT;
            case 41 -> CONFIG_TRAIL;
            case 42 -> CONFIG_PROTECTION;
            case 43 -> CONFIG_REVIEW;
            case 44 -> CONFIG_ROLLOUT_PATHS;
            case 130 -> QUOTA;
            default -> throw new Malformed("unknown keyspace code " + code);
        };
    }

    public byte code() {
        return code;
    }
}
