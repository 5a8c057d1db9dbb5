package dev.parley.http.cli;

import java.util.Optional;

/** The version of this build, from the manifest of the jar. */
final class BuildVersion {
    private BuildVersion() {}

    static String text() {
        return Optional.ofNullable(BuildVersion.class.getPackage().getImplementationVersion())
                .orElse("development");
    }
}
