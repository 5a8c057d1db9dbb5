package dev.parley.http.cli.help;

import dev.parley.http.cli.shared.terminal.BaseCommand;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code parley completion}: what a shell needs to complete commands and flags. */
@Command(name = "completion", description = "Prints a shell completion script.")
public final class CompletionCommand extends BaseCommand implements Runnable {

    @Parameters(paramLabel = "<shell>", description = "The shell to generate the script for: bash, zsh or fish.")
    private Shell shell = Shell.BASH;

    /** Those that are known. */
    public enum Shell {
        BASH,
        ZSH,
        FISH
    }

    @Override
    public void run() {
        CommandLine root = spec.root().commandLine();
        terminal.rawOut()
                .print(
                        switch (shell) {
                            // The script finds out itself which of the two reads it.
                            case BASH, ZSH -> AutoComplete.bash("parley", root);
                            case FISH -> FishCompletion.of(root);
                        });
    }
}
