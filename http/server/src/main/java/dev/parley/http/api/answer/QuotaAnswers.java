package dev.parley.http.api.answer;

import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Percent;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.QuotaCommand.PutQuota;
import dev.parley.store.data.Bytes;
import dev.parley.store.view.Quotas;
import dev.parley.store.view.Quotas.Amount;
import dev.parley.store.view.Quotas.Quota;

/** Writes quotas as JSON, and the answers to commands about them for {@link Outcomes}. */
public final class QuotaAnswers {
    private QuotaAnswers() {}

    static Answer stored(Outcome.QuotaStored stored, PutQuota put) {
        JsonWriter json = new JsonWriter(128);
        begin(json, put.prefix(), new Amount(put.keysMax(), put.bytesMax()));
        json.name("revision").number(stored.revision()).end();
        Answer answer = Answer.json(stored.created() ? 201 : 200, json)
                .revision(stored.revision())
                .etag(stored.revision());
        String path = Percent.encodePath(Quotas.keyOf(put.prefix()).bytes().unsafeArray());
        return stored.created() ? answer.header("Location", "/v1/quotas/" + path) : answer;
    }

    /** With what is used of it. */
    public static void write(JsonWriter json, Quota quota) {
        begin(json, quota.prefix(), quota.max());
        json.name("keys_used").number(quota.used().keys());
        json.name("bytes_used").number(quota.used().bytes());
        if (!quota.counted()) {
            json.name("counting").bool(true);
        }
        json.name("revision").number(quota.revision()).end();
    }

    private static void begin(JsonWriter json, Bytes prefix, Amount max) {
        json.object().name("name");
        KeyJson.text(json, Quotas.keyOf(prefix));
        if (max.keys() != PutQuota.UNLIMITED) {
            json.name("keys").number(max.keys());
        }
        if (max.bytes() != PutQuota.UNLIMITED) {
            json.name("bytes").number(max.bytes());
        }
    }

    public static Problem unknown(Bytes prefix) {
        return Problem.of(ProblemType.NO_SUCH_QUOTA, "There is no quota for " + Quotas.keyOf(prefix) + ".");
    }

    static Problem exceeded(Outcome.QuotaExceeded quota) {
        return Problem.of(ProblemType.QUOTA_EXCEEDED, sentence(quota)).with(json -> {
            json.name("quota");
            KeyJson.text(json, Quotas.keyOf(quota.prefix()));
            json.name("limit").text(quota.what());
            json.name("max").number(quota.max()).name("used").number(quota.used());
        });
    }

    /** For people. */
    public static String sentence(Outcome.QuotaExceeded quota) {
        return "The write would exceed the quota for " + Quotas.keyOf(quota.prefix()) + ": " + quota.used() + " of "
                + quota.max() + " " + quota.what() + " are in use.";
    }
}
