package dev.parley.http.cli.help;

import dev.parley.http.cli.shared.terminal.Terminal;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code parley completion}: what a shell needs to complete commands and flags. */
@Command(name = "completion", description = "Prints what lets a shell complete commands and flags.")
public final class CompletionCommand implements Runnable {
    private final Terminal terminal;

    @Parameters(paramLabel = "<shell>", description = "bash, zsh or fish.")
    private Shell shell = Shell.BASH;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** Those that are known. */
    public enum Shell {
        BASH,
        ZSH,
        FISH
    }

    public CompletionCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void run() {
        CommandLine root = spec.root().commandLine();
        terminal.out()
                .print(
                        switch (shell) {
                            // The script finds out itself which of the two reads it.
                            case BASH, ZSH -> AutoComplete.bash("parley", root);
                            case FISH -> FishCompletion.of(root);
                        });
    }
}
