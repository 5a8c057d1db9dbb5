package dev.parley.http.api.cluster.event;

import dev.parley.coordination.event.Event;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Hooks.Hook;
import dev.parley.store.view.Members;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The page of the console that a chat message links to. */
record ConsoleLink(String title, String url) {
    /** Excludes the characters that would end a link in the markup of a chat. */
    private static final Pattern ADDRESS = Pattern.compile(
            "(?i:https?)://([\\w.-]{1,253}|\\[[\\p{XDigit}:.]{2,45}])(:\\d{1,5})?(/[\\w.~%/-]{0,200})?");

    static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }

    /** Uses the hook's address of the console, or else the one at which people sign in, or else that of a node. */
    static Optional<ConsoleLink> of(StateView view, Hook hook, Event event) {
        Stream<String> ofIssuers = Access.issuers(view, view.position().revision()).stream()
                .map(issuer -> issuer.settings().consoleUrl());
        Stream<String> ofNodes = Members.all(view).stream().map(Members.Member::url);
        return Stream.concat(Stream.of(hook.options().consoleUrl()), Stream.concat(ofIssuers, ofNodes))
                .filter(ConsoleLink::isAddress)
                .findFirst()
                .flatMap(address -> of(address, event));
    }

    /** @param address of the cluster, with or without {@code /console} */
    static Optional<ConsoleLink> of(String address, Event event) {
        String console = address.replaceFirst("((?<!/)/console)?/*$", "") + "/console/";
        if (event.name().equals(HookTestResource.EVENT)) {
            return Optional.of(new ConsoleLink("Open the console", console + "messages?view=hooks"));
        }
        String review = event.field("review");
        if (!review.isEmpty()) {
            return Optional.of(
                    new ConsoleLink("Open review " + review, console + "config?view=reviews&review=" + review));
        }
        return Optional.of(event.field("rollout"))
                .filter(id -> !id.isEmpty())
                .map(id -> new ConsoleLink("Open roll-out " + id, console + "config?view=rollouts&rollout=" + id));
    }
}
