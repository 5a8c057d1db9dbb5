package dev.parley.coordination.config;

import com.networknt.schema.ExecutionContext;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.format.Format;
import java.util.function.Predicate;

/** A format of the library that keeps its name and its message, but gets its verdicts from a check of ours. */
record RecheckedFormat(Format original, Check check) implements Format {
    interface Check {
        /** @param library the library's own check of the format */
        boolean matches(String format, String text, Predicate<String> library);
    }

    @Override
    public String getName() {
        return original.getName();
    }

    @Override
    public String getMessageKey() {
        return original.getMessageKey();
    }

    @Override
    public boolean matches(ExecutionContext evaluation, SchemaContext context, String text) {
        return check.matches(getName(), text, other -> original.matches(evaluation, context, other));
    }
}
