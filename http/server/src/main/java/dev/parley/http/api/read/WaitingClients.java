package dev.parley.http.api.read;

import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Params;
import dev.parley.store.data.KeyRange;
import java.util.function.Supplier;

/** Keeps track of the named clients that wait for changes of configuration paths, so that a roll-out can choose a canary among them. */
@FunctionalInterface
public interface WaitingClients {
    /** Counts the request's client, if it names one, until the response has ended. The caller has checked the permission for the range. */
    Answer during(ApiRequest request, Params params, KeyRange range, Supplier<Answer> response);
}
