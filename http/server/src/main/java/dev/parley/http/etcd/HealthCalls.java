package dev.parley.http.etcd;

import dev.parley.http.etcd.EtcdFailure.Code;
import dev.parley.http.etcd.message.HealthCheckRequest;
import dev.parley.http.etcd.message.HealthCheckResponse;
import dev.parley.http.etcd.message.HealthCheckResponse.ServingStatus;
import java.util.List;

/** gRPC's standard health service. As in etcd, it knows only the server as a whole, whose name is empty, and it has no JSON form. */
record HealthCalls(EtcdNode node) {
    List<EtcdCall> all() {
        String service = "grpc.health.v1.Health/";
        HealthCheckRequest request = HealthCheckRequest.getDefaultInstance();
        return List.of(
                EtcdCall.single(
                        "", service + "Check", "read the node's health", request, CallNeeds.open(), this::check),
                EtcdCall.answers(
                        "", service + "Watch", "watch the node's health", request, CallNeeds.open(), this::watch));
    }

    private HealthCheckResponse check(HealthCheckRequest request, CallScope scope) {
        ServingStatus status = status(request);
        if (status == ServingStatus.SERVICE_UNKNOWN) {
            throw EtcdFailure.of(Code.NOT_FOUND, "unknown service");
        }
        return response(status);
    }

    /** Sends the status and then each change of it, until the client cancels the call or the node stops. */
    private void watch(HealthCheckRequest request, EtcdExchange exchange) {
        Patience patience = new Patience(exchange.scope(), node);
        ServingStatus sent = ServingStatus.UNKNOWN;
        while (true) {
            ServingStatus status = status(request);
            if (status != sent) {
                exchange.send(response(status));
                sent = status;
            }
            patience.pause();
        }
    }

    private ServingStatus status(HealthCheckRequest request) {
        if (!request.getService().isEmpty()) {
            return ServingStatus.SERVICE_UNKNOWN;
        }
        return node.replica().status().ready() && !node.watches().isStopping()
                ? ServingStatus.SERVING
                : ServingStatus.NOT_SERVING;
    }

    private static HealthCheckResponse response(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }
}
