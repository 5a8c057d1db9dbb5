package dev.parley.http.api.instance;

import com.google.common.base.Joiner;
import dev.parley.coordination.config.RolloutReaders;
import dev.parley.coordination.config.fleet.TargetParts;
import dev.parley.http.api.read.ClientReplica;
import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.data.KeyRange;
import dev.parley.store.replica.Replica;
import dev.parley.store.rollout.ClientMap;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.TrialStatus;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A read of a prefix by a client that has promised to keep reporting on the roll-outs whose values it gets. The read collects those roll-outs, so that
 * the response can name them. One thread at a time uses an instance.
 */
public final class SessionRead implements ClientMap.Reader {
    private static final String SESSION_HEADER = "Parley-Session";
    private static final String ROLLOUTS_HEADER = "Parley-Rollouts";
    private static final int SESSION_CHARS_MAX = 64;

    private final ConfigClient client;
    private final String session;
    private final SortedMap<Long, Long> sinceByRollout = new TreeMap<>();

    private String uses = "";

    private SessionRead(ConfigClient client, String session) {
        this.client = client;
        this.session = session;
    }

    /** Empty unless the request names both a client and a session. */
    public static Optional<SessionRead> of(Request request, Params params) {
        return sessionOf(request).flatMap(session -> ConfigClients.client(request, params)
                .map(client -> new SessionRead(client, session)));
    }

    static Optional<String> sessionOf(Request request) {
        return request.hasHeader(SESSION_HEADER)
                ? Optional.of(requireSession(
                        String.join(",", request.headerLines(SESSION_HEADER)),
                        why -> Problem.header(SESSION_HEADER, SESSION_HEADER + why)))
                : Optional.empty();
    }

    public static String requireSession(String session, Function<String, Problem> problem) {
        if (!ResourceNames.isName(session) || session.length() > SESSION_CHARS_MAX) {
            throw problem.apply(" must be a name of at most " + SESSION_CHARS_MAX + " characters, such as a UUID.");
        }
        return session;
    }

    /** Limits what the session vouches for to the prefix that it reads. */
    public void restrictTo(KeyRange prefix) {
        uses = TargetParts.of(prefix.start().utf8());
    }

    public Replica viewOf(Replica replica) {
        return new ClientReplica(replica, client, this);
    }

    @Override
    public void read(long rollout, ConfigClient reader, long since) {
        sinceByRollout.put(rollout, since);
    }

    /** Extends the digest of the values, so that a long poll also returns when a roll-out finishes and the values stay the same. */
    public String tag(String digest) {
        return tag(digest, sinceByRollout.keySet());
    }

    public static String tag(String digest, Collection<Long> rollouts) {
        return rollouts.isEmpty() ? digest : digest + "-" + Joiner.on('-').join(rollouts);
    }

    public void addHeader(Answer answer) {
        addHeader(answer, sinceByRollout.keySet());
    }

    public static void addHeader(Answer answer, Collection<Long> rollouts) {
        answer.header(
                ROLLOUTS_HEADER, rollouts.isEmpty() ? "none" : Joiner.on(", ").join(rollouts));
    }

    /** Records the client as a reader of the collected roll-outs, and prepares for the next evaluation of a long poll. */
    public void finish(Request request, RolloutReaders readers) {
        // The poll of an instance that has just stopped may still be waiting, and nobody would report for it.
        if (!sinceByRollout.isEmpty() && !request.isClientGone()) {
            sinceByRollout.forEach(
                    (rollout, since) -> readers.note(rollout, client, session, since, "", uses, TrialStatus.OFFERED));
        }
        sinceByRollout.clear();
    }
}
