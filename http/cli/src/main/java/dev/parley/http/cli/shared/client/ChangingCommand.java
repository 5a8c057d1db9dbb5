package dev.parley.http.cli.shared.client;

import java.util.Map;
import picocli.CommandLine.Mixin;

/** A command that changes or plans the configuration. Its option {@code --allow} applies to each request that it sends for that. */
public abstract class ChangingCommand extends AskingCommand {
    @Mixin
    public final AllowOption allow = new AllowOption();

    @Override
    public final NodeAnswer ask(String method, String path, byte[] body, Map<String, String> headers) {
        return allow.send(method, path, url -> super.ask(method, url, body, headers));
    }
}
