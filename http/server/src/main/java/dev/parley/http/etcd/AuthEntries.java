package dev.parley.http.etcd;

import com.google.protobuf.Message;
import dev.parley.http.api.access.AccessChangeCheck;
import dev.parley.http.etcd.EtcdFailure.Code;
import dev.parley.http.etcd.message.HeaderResponse;
import dev.parley.http.etcd.message.ResponseHeader;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.UserName;
import dev.parley.store.access.Verb;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Family;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** What the calls about users and those about roles do alike. */
record AuthEntries(StateAccess store, Headers headers) {
    static final Need READ_ALL = Need.of(Verb.READ, AccessKind.ACCESS, KeyRange.ALL);

    private static final String SERVICE = "etcdserverpb.Auth/";

    static <Q extends Message> EtcdCall call(
            String path,
            String method,
            String action,
            Q request,
            CallNeeds<Q> needs,
            BiFunction<Q, CallScope, ? extends Message> answer) {
        return EtcdCall.single("auth/" + path, SERVICE + method, action, request, needs, answer);
    }

    /** Whoever may not change a user or a role must not find out by trying whether it is there. */
    static <Q extends Message> CallNeeds<Q> toManage(Function<Q, String> nameOf) {
        return CallNeeds.toChange(request -> {
            String name = nameOf.apply(request);
            KeyRange names = UserName.isValid(name) ? KeyRange.single(Key.of(name)) : KeyRange.ALL;
            return List.of(Need.of(Verb.MANAGE, AccessKind.ACCESS, names));
        });
    }

    static EtcdFailure refused(String text) {
        return EtcdFailure.etcd(Code.FAILED_PRECONDITION, text);
    }

    static void requireUserName(String name) {
        if (name.isEmpty()) {
            throw EtcdFailure.invalid("user name is empty");
        }
        if (!UserName.isValid(name)) {
            throw EtcdFailure.of(Code.INVALID_ARGUMENT, "a user's name must be " + UserName.RULE);
        }
    }

    static void requireName(String name) {
        if (!Bounds.isName(name)) {
            throw EtcdFailure.of(
                    Code.INVALID_ARGUMENT, "a name may contain only letters, digits, dots, dashes and underscores");
        }
    }

    HeaderResponse submit(Command command, CallScope scope) {
        if (command.unconditional() instanceof AccessCommand change && AccessChangeCheck.concerns(change)) {
            try (StateView view = store.open(false, scope)) {
                new AccessChangeCheck(view, view.position().revision(), scope.caller())
                        .require(change, Optional.empty());
            } catch (Problem refused) {
                throw refused.type() == ProblemType.ACCESS_REFUSED
                        ? EtcdFailure.of(Code.FAILED_PRECONDITION, refused.detail())
                        : refused;
            }
        }
        return headers.only(store.submit(command, scope).revision());
    }

    ResponseHeader header(CallScope scope) {
        try (StateView view = store.open(true, scope)) {
            return headers.at(view.position().revision());
        }
    }

    List<String> names(Family family, CallScope scope) {
        try (StateView view = store.open(false, scope)) {
            return Access.all(view, family, view.position().revision()).stream()
                    .map(Access.Entry::name)
                    .toList();
        }
    }

    static Command with(Access.User user, List<String> roles) {
        return unchanged(user, new AccessCommand.PutUser(user.name(), roles, AccessCommand.PutUser.SAME_PASSWORD));
    }

    /** The command, if nobody has changed the entry in the meantime. */
    static Command unchanged(Access.Entry entry, AccessCommand command) {
        var match = new Command.Precondition.Match.OneOf(List.of(entry.revision()));
        return new Command.WhenMatches(
                new Command.Precondition(match, new Command.Precondition.Match.Absent()), command);
    }
}
