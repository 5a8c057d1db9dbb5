package dev.parley.http.api.review;

import dev.parley.coordination.config.change.ReleaseTerms;
import dev.parley.coordination.config.intent.Rollback;
import dev.parley.http.api.config.ReleaseBody;
import dev.parley.http.api.plan.IntentReader;
import dev.parley.http.api.rollout.RolloutBody;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Params;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import java.util.List;
import java.util.Optional;

/**
 * The body of a request for a review.
 *
 * @param changes empty if the review is a rollback, or changes only schemas
 * @param terms empty if the review changes only schemas
 */
record ReviewBody(
        List<ConfigChange> changes,
        Optional<Rollback> rollback,
        Optional<ReleaseTerms> terms,
        List<SchemaEdit> schemas,
        String comment) {

    static ReviewBody read(ApiRequest request, Params params, JsonObject body) {
        body.only(List.of(
                "changes",
                "rollback",
                "schemas",
                "stages",
                "stop_when",
                "healthy",
                "comment",
                "unchanged",
                "restores",
                "source"));
        List<SchemaEdit> schemas = body.has("schemas") ? readSchemas(body) : List.of();
        if (!schemas.isEmpty() && !body.has("changes") && !body.has("rollback")) {
            request.requireUnconditional();
            for (String field : List.of("stages", "stop_when", "healthy", "unchanged")) {
                if (body.has(field)) {
                    throw Problem.field(body.pointer(field), field + " requires changes or rollback.");
                }
            }
            return new ReviewBody(List.of(), Optional.empty(), Optional.empty(), schemas, ReleaseBody.comment(body));
        }
        return withEntries(request, params, body, schemas);
    }

    private static List<SchemaEdit> readSchemas(JsonObject body) {
        List<SchemaEdit> schemas = body.objects("schemas", ReviewedChange.SCHEMAS_MAX).stream()
                .map(ReviewBody::readSchema)
                .toList();
        if (schemas.stream().map(SchemaEdit::prefix).distinct().count() < schemas.size()) {
            throw Problem.field("/schemas", "A review may change the schema of a prefix only once.");
        }
        if (schemas.stream()
                        .flatMap(edit -> edit.json().stream())
                        .mapToLong(Bytes::size)
                        .sum()
                > Limits.VALUE_BYTES_MAX) {
            throw tooLarge();
        }
        return schemas;
    }

    private static SchemaEdit readSchema(JsonObject object) {
        object.only(List.of("prefix", "schema", "delete", "force"));
        Key prefix = PathKeys.ofField(object.pointer("prefix"), object.requiredText("prefix"));
        if (object.flag("delete") == object.has("schema")) {
            throw Problem.field(object.pointer(), "Each item must have either \"schema\" or \"delete\", but not both.");
        }
        Optional<Bytes> schema = object.json("schema");
        if (schema.filter(json -> json.size() > Limits.VALUE_BYTES_MAX).isPresent()) {
            throw tooLarge();
        }
        return new SchemaEdit(prefix, schema, object.flag("force") && schema.isPresent());
    }

    private static Problem tooLarge() {
        return Problem.of(
                ProblemType.BODY_TOO_LARGE,
                "/schemas",
                "The schemas in a review must not exceed " + Limits.VALUE_BYTES_MAX + " bytes in total.");
    }

    private static ReviewBody withEntries(
            ApiRequest request, Params params, JsonObject body, List<SchemaEdit> schemas) {
        if (body.has("changes") == body.has("rollback")) {
            throw Problem.field("/changes", "Specify either changes or rollback, but not both.");
        }
        List<ConfigChange> changes = body.has("changes") ? ReleaseBody.changes(body) : List.of();
        Optional<Rollback> rollback =
                body.has("rollback") ? Optional.of(IntentReader.rollback(body.object("rollback"))) : Optional.empty();
        boolean isStaged = body.has("stages") || body.has("stop_when") || body.has("healthy");
        ReleaseTerms terms = ReleaseBody.terms(request, params, body)
                .inStages(isStaged ? Optional.of(RolloutBody.staging(body)) : Optional.empty());
        return new ReviewBody(changes, rollback, Optional.of(terms), schemas, terms.comment());
    }
}
