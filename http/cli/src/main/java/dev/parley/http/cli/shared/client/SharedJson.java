package dev.parley.http.cli.shared.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.coordination.json.ExactNumbers;

/**
 * Declares {@code Endpoint.JSON}. Java initializes an interface only when one of its fields is read, so a command that handles no JSON does
 * not build the mapper, which would be a fifth of its processor time.
 */
interface SharedJson {
    ObjectMapper JSON = ExactNumbers.mapper(new JsonFactory()).build();
}
