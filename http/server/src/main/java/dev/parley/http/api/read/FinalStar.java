package dev.parley.http.api.read;

import dev.parley.http.message.Problem;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.TypedPrefix;
import java.util.concurrent.atomic.AtomicBoolean;

/** Refuses a prefix of keys whose final star was meant as a wildcard, where matching nothing would pass for a success. */
public final class FinalStar {
    private FinalStar() {}

    /** @param field where the request has the prefix */
    public static void requireMatch(OpenRead read, TypedPrefix prefix, String field) {
        if (!prefix.endsWithStar()) {
            return;
        }
        var isMatched = new AtomicBoolean();
        read.scan(KeyRange.prefix(Bytes.utf8(prefix.text())), false, (key, version) -> {
            isMatched.set(true);
            return false;
        });
        if (!isMatched.get()) {
            String detail = "The prefix " + prefix.unmatchedStar() + ".";
            throw read.mark(field.startsWith("/") ? Problem.field(field, detail) : Problem.parameter(field, detail));
        }
    }
}
