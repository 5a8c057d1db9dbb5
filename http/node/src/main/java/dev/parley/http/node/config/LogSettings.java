package dev.parley.http.node.config;

import java.nio.file.Path;

/** Where and how this node writes its log. */
public record LogSettings(Path file, boolean json, long fileBytesMax, LogLevels levels) {
    public boolean isStandardError() {
        return file.toString().equals("-");
    }

    static LogSettings from(ConfigSources sources, Path data) {
        return new LogSettings(
                sources.text(Setting.LOGGING_FILE).map(Path::of).orElse(data.resolve("parley.log")),
                sources.required(Setting.LOGGING_FORMAT).equals("json"),
                sources.bytes(Setting.LOGGING_FILE_BYTES_MAX, 1 << 16, 1L << 40),
                LogLevels.parse(sources.list(Setting.LOGGING_LEVEL)));
    }
}
