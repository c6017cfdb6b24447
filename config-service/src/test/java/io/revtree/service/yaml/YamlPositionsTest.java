package io.revtree.service.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class YamlPositionsTest {

    @Test
    void anErrorBehindAnAliasIsShownAtTheAlias() {
        assertThat(new YamlText("a: &x {b: 1}\nc: *x\n").positionOf("$.c.b")).hasToString("line 2, column 4");
    }

    @Test
    void aNameWithADotIsNotTakenForAShorterOne() {
        assertThat(new YamlText("a: {c: 1}\na.b: [1, 2]\n").positionOf("$.a.b[1]"))
                .hasToString("line 2, column 10");
    }

    @Test
    void theDeepestValueHasAPosition() {
        YamlText text = new YamlText("[".repeat(1000) + "1" + "]".repeat(1000));

        assertThat(text.positionOf("$" + "[0]".repeat(1000))).hasToString("line 1, column 1001");
    }

    @Test
    void theSearchCopiesNoMergedMembers() {
        String flat = IntStream.range(0, 5_000)
                .mapToObj(i -> "k" + i + ": a")
                .collect(Collectors.joining(", ", "{", ",\n z: x}"));
        long ofFlat = allocatedBySearch(flat);

        assertThat(allocatedBySearch("{<<: ".repeat(400) + flat + "}".repeat(400)))
                .isLessThan(3 * ofFlat);
    }

    private static long allocatedBySearch(String text) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        int line = new YamlText(text).positionOf("$.z").line();
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(line).isEqualTo(2);
        return allocated;
    }
}
