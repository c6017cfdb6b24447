package io.revtree.internal.util.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PagedListTest {

    private static final List<Integer> ALL = IntStream.range(0, 100).boxed().toList();

    private static final WorkMemory NOTHING_MORE = new WorkMemory() {
        @Override
        protected void reserve(long bytes) {
            throw new IllegalStateException("no memory");
        }
    };

    private int passes;
    private int built;
    private int failing = -1;

    /** Returns the numbers, of which eight fill a page. */
    private List<Integer> numbers() {
        return PagedList.of(() -> {
            passes++;
            return ALL.stream().map(number -> new PagedList.Element<>(WorkMemory.FREE_BYTES / 8, () -> build(number)));
        });
    }

    private int build(int number) {
        if (number == failing) {
            throw new IllegalStateException("the store is away");
        }
        built++;
        return number;
    }

    @Test
    void aThreadWithoutALimitGetsAListThatNeverReadsAgain() {
        List<Integer> list = numbers();
        failing = 50;

        assertThat(list).isEqualTo(ALL);
    }

    @Test
    void aLongListIsCountedWithoutBuildingItAndReadInOnePass() {
        List<Integer> list = PagedList.copyOf(WorkMemory.call(NOTHING_MORE, this::numbers));

        assertThat(list.size()).isEqualTo(100);
        assertThat(built).isEqualTo(8);
        assertThat(List.copyOf(list)).isEqualTo(ALL);
        assertThat(passes).isEqualTo(2);
    }

    @Test
    void partsHaveTheRightElements() {
        List<Integer> list = WorkMemory.call(NOTHING_MORE, this::numbers);

        assertThat(Stream.of(99, 3, 50, 49).map(list::get)).containsExactly(99, 3, 50, 49);
        assertThat(list.subList(5, 40)).isEqualTo(ALL.subList(5, 40));
        assertThat(WorkMemory.call(NOTHING_MORE, () -> PagedList.filter(list, number -> number >= 70)))
                .isInstanceOf(PagedList.class)
                .isEqualTo(ALL.subList(70, 100));
    }

    @Test
    void aFaultWithinAPageSkipsNoElement() {
        List<Integer> list = WorkMemory.call(NOTHING_MORE, this::numbers);
        failing = 11;
        assertThatThrownBy(() -> List.copyOf(list)).hasMessage("the store is away");
        failing = -1;

        assertThat(list.get(8)).isEqualTo(8);
    }

    @Test
    void anElementThatCannotFitIsRefusedBeforeTheListIsRead() {
        Supplier<Stream<PagedList.Element<Long>>> source = () ->
                Stream.of(1L, 1L, 2L).map(pages -> new PagedList.Element<>(pages * WorkMemory.FREE_BYTES, () -> pages));

        assertThatThrownBy(() -> WorkMemory.call(NOTHING_MORE, () -> PagedList.of(source)))
                .hasMessage("no memory");
    }
}
