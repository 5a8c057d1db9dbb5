package dev.parley.http.api.kv;

import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.resource.Resource;
import dev.parley.http.api.resource.Route;
import dev.parley.http.api.resource.WriteHeaders;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Params;
import dev.parley.http.message.Request;
import dev.parley.store.command.Command;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.Replica;
import java.time.Duration;
import java.util.List;

/** {@code /v1/txn}: transactions. */
public final class TransactionResource implements Resource {
    private final Replica replica;

    public TransactionResource(Replica replica) {
        this.replica = replica;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("/v1/txn", true).on("POST", this::post));
    }

    private Answer post(Request request, String rest) {
        Params params = request.params(List.of("base64", "timeout"));
        boolean base64 = params.flag("base64");
        Duration timeout = params.timeout();
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes body = request.body(JsonObject.BODY_BYTES_MAX);
        Command.Transaction transaction = JsonObject.read(request, body, TransactionReader::read);
        return Outcomes.answer(
                replica.submit(companions.submission(transaction, request, body), timeout),
                Outcomes.Asked.of(transaction, base64));
    }
}
