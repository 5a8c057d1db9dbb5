package dev.parley.http.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.parley.http.etcd.message.DeleteRangeResponse;
import dev.parley.http.etcd.message.KeyValue;
import dev.parley.http.etcd.message.PutResponse;
import dev.parley.http.etcd.message.RangeResponse;
import dev.parley.http.etcd.message.ResponseHeader;
import dev.parley.http.etcd.message.ResponseOp;
import dev.parley.http.etcd.message.TxnResponse;
import dev.parley.store.command.Outcome.EtcdTransactionDone;
import dev.parley.store.command.Outcome.EtcdTransactionDone.Response;
import dev.parley.store.command.Outcome.Item;
import dev.parley.store.command.RangeRead;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Version;
import java.util.List;

/** Makes messages of what the store says about keys. */
final class KeyAnswers {
    private KeyAnswers() {}

    static ByteString bytes(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.unsafeArray());
    }

    static KeyValue keyValue(Key key, Version.Live version) {
        return KeyValue.newBuilder()
                .setKey(bytes(key.bytes()))
                .setCreateRevision(version.createRevision())
                .setModRevision(version.modRevision())
                .setVersion(version.version())
                .setValue(bytes(version.value()))
                .setLease(version.lease())
                .build();
    }

    private static List<KeyValue> keyValues(List<Item> items) {
        return items.stream().map(item -> keyValue(item.key(), item.version())).toList();
    }

    static RangeResponse range(ResponseHeader header, RangeRead.Found found) {
        return RangeResponse.newBuilder()
                .setHeader(header)
                .addAllKvs(keyValues(found.items()))
                .setMore(found.more())
                .setCount(found.count())
                .build();
    }

    static PutResponse put(ResponseHeader header, Response.Put put) {
        PutResponse.Builder answer = PutResponse.newBuilder().setHeader(header);
        put.previous().ifPresent(item -> answer.setPrevKv(keyValue(item.key(), item.version())));
        return answer.build();
    }

    static DeleteRangeResponse deleted(ResponseHeader header, Response.Deleted deleted) {
        return DeleteRangeResponse.newBuilder()
                .setHeader(header)
                .setDeleted(deleted.deleted())
                .addAllPrevKvs(keyValues(deleted.previous()))
                .build();
    }

    static TxnResponse transaction(ResponseHeader header, EtcdTransactionDone done) {
        return transaction(header, done.succeeded(), done.responses());
    }

    private static TxnResponse transaction(ResponseHeader header, boolean succeeded, List<Response> responses) {
        return TxnResponse.newBuilder()
                .setHeader(header)
                .setSucceeded(succeeded)
                .addAllResponses(responses.stream().map(KeyAnswers::response).toList())
                .build();
    }

    /** The headers inside have a revision only, and that of a transaction has nothing at all. */
    private static ResponseOp response(Response response) {
        ResponseOp.Builder answer = ResponseOp.newBuilder();
        return switch (response) {
            case Response.Range range ->
                answer.setResponseRange(range(at(range.revision()), range.found()))
                        .build();
            case Response.Put put ->
                answer.setResponsePut(put(at(put.revision()), put)).build();
            case Response.Deleted deleted ->
                answer.setResponseDeleteRange(deleted(at(deleted.revision()), deleted))
                        .build();
            case Response.Nested(boolean succeeded, List<Response> responses) ->
                answer.setResponseTxn(transaction(ResponseHeader.getDefaultInstance(), succeeded, responses))
                        .build();
        };
    }

    private static ResponseHeader at(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }
}
