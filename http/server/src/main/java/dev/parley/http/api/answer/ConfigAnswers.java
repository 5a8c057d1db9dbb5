package dev.parley.http.api.answer;

import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Percent;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.Outcome;

/** The answers to commands about schemas and reports of the configuration, for {@link Outcomes}. */
final class ConfigAnswers {
    private ConfigAnswers() {}

    static Answer reported(Outcome.ConfigReported reported, long revision, ConfigCommand.ReportConfig report) {
        JsonWriter json = new JsonWriter(256);
        json.object();
        ConfigJson.report(json, report.client(), report.scope(), report.revision(), report.applied(), report.reason());
        Answer answer = Answer.json(reported.created() ? 201 : 200, json.end()).revision(revision);
        return reported.created() ? answer.header("Location", "/v1/config-acks?client=" + report.client()) : answer;
    }

    static Answer schemaStored(Outcome.SchemaStored stored, ConfigCommand.PutSchema put) {
        JsonWriter json = new JsonWriter(32);
        json.object().name("revision").number(stored.revision()).end();
        Answer answer = Answer.json(stored.created() ? 201 : 200, json)
                .revision(stored.revision())
                .etag(stored.revision());
        return stored.created()
                ? answer.header(
                        "Location",
                        "/v1/config-schemas/"
                                + Percent.encodePath(put.prefix().bytes().unsafeArray()))
                : answer;
    }
}
