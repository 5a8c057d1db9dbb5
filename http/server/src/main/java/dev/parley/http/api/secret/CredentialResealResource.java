package dev.parley.http.api.secret;

import dev.parley.coordination.hook.HookUrls;
import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.StoredCredential;
import dev.parley.http.api.answer.AccessAnswers;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.Access;
import dev.parley.store.view.Hooks;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Seals the stored URL of a hook or client secret of an issuer with the current key, whether it has an older key or none. */
public record CredentialResealResource(CredentialSealer sealer) implements Resource {
    private static final RouteRights HOOK_RIGHTS = RouteRights.of((request, id) ->
            List.of(Need.of(Verb.MANAGE, AccessKind.HOOK, ResourceNames.ofPath(id)), Need.ofCluster(Verb.READ)));
    private static final RouteRights ISSUER_RIGHTS = RouteRights.of(
            (request, name) -> List.of(Need.of(Verb.MANAGE, AccessKind.ACCESS, ResourceNames.ofPath(name))));

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/hooks/<id>:reseal", HOOK_RIGHTS, AuditClass.CONTROL)
                        .post("reseal the credentials of the hook <id>", ctx -> reseal(ctx, "id", this::ofHook)),
                Route.replicated("/v1/access/issuers/<name>:reseal", ISSUER_RIGHTS, AuditClass.ACCESS)
                        .post(
                                "reseal the credentials of the issuer <name>",
                                ctx -> reseal(ctx, "name", this::ofIssuer)));
    }

    /** @param change returns nothing if there is nothing to reseal */
    private static Answer reseal(
            Context ctx, String parameter, BiFunction<OpenRead, String, Optional<Command>> change) {
        ApiRequest request = ApiRequest.of(ctx);
        String name = ResourceNames.ofPath(ctx.pathParam(parameter));
        Duration timeout = request.onlyTimeout();
        WriteHeaders headers = WriteHeaders.of(request);
        Optional<Command> command;
        try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), timeout).open(request.replica())) {
            command = change.apply(read, name);
            if (command.isEmpty()) {
                return Answer.of(204).revision(read.revision());
            }
        }
        Replica.Result result =
                request.replica().submit(headers.submission(command.get(), request, Bytes.EMPTY), timeout);
        return result instanceof Replica.Result.Decided(Outcome.Done done, long revision)
                ? Answer.of(204).revision(revision)
                : Outcomes.answer(result, Outcomes.Asked.of(command.get()));
    }

    private Optional<Command> ofHook(OpenRead read, String id) {
        Hooks.Hook hook = Hooks.find(read.view(), id, read.revision())
                .orElseThrow(() -> read.mark(
                        Outcomes.problem(new Outcome.HookUnknown(id), read.revision(), Outcomes.Asked.NOTHING)));
        return resealed(StoredCredential.of(hook))
                .map(resealed -> new HookCommand.PutHookWithOptions(
                        id,
                        hook.event(),
                        HookUrls.origin(hook.url()),
                        hook.priority(),
                        hook.scope(),
                        hook.options().withSealedUrl(resealed),
                        true))
                .map(put -> ifUnchanged(hook.revision(), put));
    }

    private Optional<Command> ofIssuer(OpenRead read, String name) {
        Access.Issuer issuer = Access.issuer(read.view(), name, read.revision())
                .orElseThrow(() -> read.mark(AccessAnswers.unknown("issuer", name)));
        Bytes fixedKeys = issuer.fetchesKeys() ? Bytes.EMPTY : issuer.keys();
        return resealed(StoredCredential.of(issuer))
                .map(resealed -> new IssuerCommand.PutIssuer(
                        name, issuer.settings().withClientSecret(resealed), false, fixedKeys))
                .map(put -> ifUnchanged(issuer.revision(), put));
    }

    private Optional<String> resealed(StoredCredential credential) {
        if (credential.stored().isEmpty() || credential.isCurrent(sealer.keys())) {
            return Optional.empty();
        }
        try {
            return Optional.of(credential.seal(sealer.keys(), sealer.nonces()));
        } catch (SealingFailure failure) {
            throw Problem.of(ProblemType.KEY_MISSING, failure.sentence());
        }
    }

    /** The command repeats all fields, so it would undo a simultaneous change. */
    private static Command ifUnchanged(long revision, Command.Conditional command) {
        return new Command.WhenMatches(
                new Precondition(new Precondition.Match.OneOf(List.of(revision)), new Precondition.Match.Absent()),
                command);
    }
}
