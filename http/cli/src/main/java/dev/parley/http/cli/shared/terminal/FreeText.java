package dev.parley.http.cli.shared.terminal;

import picocli.CommandLine.ITypeConverter;

/** An argument that people read, such as a comment. It may have several lines, and come out of a file that Windows saved, see {@link OneLine}. */
public final class FreeText implements ITypeConverter<String> {
    @Override
    public String convert(String given) {
        return OneLine.trimmed(given).replace("\r\n", "\n");
    }
}
