package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users' source code contains the names of the libraries, and those that a generator takes from the OpenAPI description. */
final class ReleasedNamesTest {
    private static final String LIBRARIES = "library-names.txt";
    private static final String OPENAPI = "openapi-names.txt";

    @Test
    void theLibrariesKeepTheirPublicNames() throws IOException {
        if (Recordings.releaseToRecord().isPresent()) {
            Recordings.addToList(LIBRARIES, LibraryNames.in(Recordings.cloneToRecord()));
        }
        assertEquals(List.of(), Recordings.missing(LIBRARIES, LibraryNames.in(Path.of("../.."))));
    }

    @Test
    @Tag("extended")
    void theDescriptionKeepsItsSchemasAndOperations(@TempDir Path directory) throws IOException {
        if (Recordings.releaseToRecord().isPresent()) {
            List<String> released =
                    ReleasedApiNode.released(Recordings.releaseToRecord().orElseThrow());
            Recordings.addToList(OPENAPI, describedNames(released, directory));
        }
        assertEquals(List.of(), Recordings.missing(OPENAPI, describedNames(ReleasedApiNode.today(), directory)));
    }

    static SortedSet<String> describedNames(List<String> program, Path directory) throws IOException {
        try (var node = ReleasedApiNode.start(program, Files.createTempDirectory(directory, "node"), List.of())) {
            JsonNode description = new ReleasedDataClient(node.port()).get("/v1/openapi.json");
            SortedSet<String> names = new TreeSet<>();
            description.at("/components/schemas").fieldNames().forEachRemaining(name -> names.add("schema " + name));
            description.path("paths").findValuesAsText("operationId").forEach(id -> names.add("operation " + id));
            return names;
        }
    }
}
