package dev.parley.coordination.json;

import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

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
                .configureForJackson2()
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);
    }

    private static final class Parser extends JsonParserDelegate {
        Parser(JsonParser parser) {
            super(parser);
        }

        @Override
        public BigDecimal getDecimalValue() {
            try {
                return hasToken(JsonToken.VALUE_NUMBER_FLOAT) ? new Written(getString()) : super.getDecimalValue();
            } catch (NumberFormatException beyondInt) {
                throw new StreamReadException(this, "Malformed numeric value: the exponent is out of range", beyondInt);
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
    protected JsonParser _createParser(ObjectReadContext reading, IOContext context, InputStream in) {
        return new Parser(super._createParser(reading, context, in));
    }

    @Override
    protected JsonParser _createParser(ObjectReadContext reading, IOContext context, Reader in) {
        return new Parser(super._createParser(reading, context, in));
    }

    @Override
    protected JsonParser _createParser(
            ObjectReadContext reading, IOContext context, char[] text, int start, int length, boolean recyclable) {
        return new Parser(super._createParser(reading, context, text, start, length, recyclable));
    }

    @Override
    protected JsonParser _createParser(
            ObjectReadContext reading, IOContext context, byte[] bytes, int start, int length) {
        return new Parser(super._createParser(reading, context, bytes, start, length));
    }
}
