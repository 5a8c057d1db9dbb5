package dev.parley.coordination.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;

/**
 * Has a tree of JSON keep its numbers as they were written, and write them so again. Java would make {@code 5E-7} of {@code 0.0000005}, which
 * {@code bc} takes for a difference, and {@code 0.0} of {@code -0.0}.
 */
public final class ExactNumbers extends JsonFactory {
    private static final long serialVersionUID = 1;

    private ExactNumbers(JsonFactory settings) {
        super(new JsonFactoryBuilder(settings));
    }

    /** Nothing may follow the JSON value, because it would be lost. @param settings for parsers */
    public static JsonMapper.Builder mapper(JsonFactory settings) {
        return JsonMapper.builder(new ExactNumbers(settings))
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);
    }

    private static final class Parser extends JsonParserDelegate {
        Parser(JsonParser parser) {
            super(parser);
        }

        @Override
        public BigDecimal getDecimalValue() throws IOException {
            try {
                return hasToken(JsonToken.VALUE_NUMBER_FLOAT) ? new Written(getText()) : super.getDecimalValue();
            } catch (NumberFormatException beyondInt) {
                throw new JsonParseException(this, "Malformed numeric value: the exponent is out of range", beyondInt);
            }
        }
    }

    private static final class Written extends BigDecimal {
        private static final long serialVersionUID = 1;

        private final String text;

        Written(String text) {
            super(text);
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    @Override
    protected JsonParser _createParser(InputStream in, IOContext context) throws IOException {
        return new Parser(super._createParser(in, context));
    }

    @Override
    protected JsonParser _createParser(Reader in, IOContext context) throws IOException {
        return new Parser(super._createParser(in, context));
    }

    @Override
    protected JsonParser _createParser(char[] text, int start, int length, IOContext context, boolean recyclable)
            throws IOException {
        return new Parser(super._createParser(text, start, length, context, recyclable));
    }

    @Override
    protected JsonParser _createParser(byte[] bytes, int start, int length, IOContext context) throws IOException {
        return new Parser(super._createParser(bytes, start, length, context));
    }
}
