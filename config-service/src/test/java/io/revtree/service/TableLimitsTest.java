package io.revtree.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.service.table.CsvTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a table which cannot be parsed is refused with the true cause. */
class TableLimitsTest {

    @ParameterizedTest
    @ValueSource(strings = {",", ";", "\t"})
    void aTableHasAtMost16384Columns(String separator) {
        assertThat(read(("a" + separator).repeat(16_383) + "a").header().cells())
                .hasSize(16_384);
        assertThatThrownBy(() -> read(("a" + separator).repeat(16_384) + "a\n1"))
                .hasMessageStartingWith("t.csv, row 1: it has more than 16,384 columns;");
    }

    @Test
    void aLongCellIsToldFromAnOpenQuote() {
        assertThatThrownBy(() -> read("a,b\n1," + "x".repeat(17 << 20)))
                .hasMessageStartingWith("t.csv, row 2: a cell has more than 16,777,216 characters;");
        assertThatThrownBy(() -> read("a,b\n1,\"x\n"))
                .hasMessageStartingWith("t.csv, row 2: the quotes of a cell are not closed at its end;");
    }

    private static CsvTable read(String text) {
        return CsvTable.read(text.getBytes(UTF_8), "t.csv", null, heading -> false);
    }
}
