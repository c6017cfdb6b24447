package io.revtree.leaks;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.Schema;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Network;
import io.revtree.service.text.Format;
import io.revtree.service.value.Assignments;
import io.revtree.service.value.NodeValues;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The errors of a schema with secrets still have their position and remedy, and quote what cannot be a secret. */
class ErrorWordingTest {

    private static final Schema SCHEMA = Schema.builder(Network.getDefaultInstance())
            .secret("access.Adapter.vendor")
            .secret("access.AdapterConfig.endpoints")
            .build();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            JSON | {"vendor": hunter2}             | line 1, column 12: not JSON: a text is written in quotes: "…"
            JSON | {"config": {"retries": "many"}} | $.config.retries of access.Adapter: "many" is not a whole number
            JSON | {"config": {"endpoints": "x"}}  | $.config.endpoints of access.Adapter: the value stands where a list belongs
            JSON | {"config": [{"endpoints": []}]} | $.config of access.Adapter: a list stands where an object belongs
            JSON | {"vendr": "hunter2"}            | access.Adapter has no field vendr; did you mean vendor?
            YAML | {vendor:hunter2}                | line 1, column 16, $ of access.Adapter: access.Adapter has no such field; it has id,
            YAML | vendor: *hunter2                | line 1, column 9: no anchor is complete before this alias; put a text that begins with * into quotes
            YAML | vendor: @hunter2                | line 1, column 9: not YAML: it cannot be read here; put a text with special characters
            YAML | {vendor: hunter2                | not YAML: expected ',' or '}', but got <stream end>
            """)
    void aTextIsRefusedWithItsPosition(Format format, String text, String error) {
        assertThatThrownBy(() ->
                        NodeValues.of(SCHEMA, Adapter.getDefaultInstance()).read(format.source(text)))
                .hasMessageContaining(error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            config.retries=many | config.retries: "many" is not a whole number
            config.endpoints=x  | config.endpoints is a list; write 'config.endpoints=["…"]'
            vendr=hunter2       | access.Adapter has no field vendr; did you mean vendor?
            vendor:hunter2      | an argument does not have the form FIELD=VALUE
            config.a\\.b=hunter2 | is a malformed field path; write a key with dots as in labels["a.b"]
            aHVudGVyMg==        | an argument does not name a field of access.Adapter
            """)
    void anAssignmentIsRefusedWithItsRemedy(String assignment, String error) {
        assertThatThrownBy(() -> Assignments.toSet(List.of(assignment), Adapter.getDefaultInstance(), SCHEMA))
                .hasMessageContaining(error);
    }
}
