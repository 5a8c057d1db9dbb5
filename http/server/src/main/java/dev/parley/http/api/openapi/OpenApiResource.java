package dev.parley.http.api.openapi;

import com.google.common.base.Suppliers;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import io.javalin.http.Context;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code /v1/openapi.json}: the API as OpenAPI 3.1. */
public final class OpenApiResource implements Resource {
    private final Supplier<byte[]> document;
    private final boolean hasTls;

    /** @param others all other routes */
    public OpenApiResource(String version, boolean hasTls, List<Route> others) {
        this.hasTls = hasTls;
        document = Suppliers.memoize(() -> {
            List<Route> all = Stream.concat(others.stream(), routes().stream()).toList();
            return JsonContent.preferIn(new ApiDescription().document(version, all))
                    .toString()
                    .getBytes(StandardCharsets.UTF_8);
        });
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.local("/v1/openapi.json", RouteRights.CLUSTER, AuditClass.CONTROL)
                .get("read the OpenAPI document", this::get));
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of());
        // The rest is cached as bytes, which take much less memory than its tree.
        byte[] rest = document.get();
        var body = new ByteArrayOutputStream();
        body.write(rest, 0, rest.length - 1);
        body.writeBytes((",\"servers\":" + servers(request) + "}").getBytes(StandardCharsets.UTF_8));
        return Answer.of(200).body(Answer.JSON, body.toByteArray());
    }

    /** A client that is generated from a saved document needs an absolute URL. The relative one is right behind any proxy. */
    private ArrayNode servers(ApiRequest request) {
        boolean isSecure = request.firstHeader("X-Forwarded-Proto")
                .map("https"::equalsIgnoreCase)
                .orElse(hasTls);
        ArrayNode servers = JsonNodeFactory.instance.arrayNode();
        request.firstHeader("Host")
                .ifPresent(host -> servers.addObject().put("url", (isSecure ? "https://" : "http://") + host));
        servers.addObject().put("url", "/");
        return servers;
    }
}
