package io.revtree.internal.commit.refs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.revtree.ConfigRoot;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.InvalidNameException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.sample.Voltha;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** Decoding of commits, ref values and revision names from arbitrary bytes. */
@Tag("ci")
class RecordFuzzTest {

    private static final int LINKS_MAX = 6;
    private static final KvStore STORE = KvStores.open("memory:");
    private static final ConfigRoot ROOT = ConfigRoot.create(STORE, Voltha.getDefaultInstance());

    /**
     * Two different objects never decode to the same commit. The first byte sets the number of links, the rest is the
     * body.
     */
    @FuzzTest
    void aValidCommitIsTheOnlyOneForItsContent(byte[] input) {
        if (input.length == 0) {
            return;
        }
        List<BlobId> links = Collections.nCopies((input[0] & 0xff) % LINKS_MAX, BlobId.of(1, 2, 3, 4));
        byte[] body = Arrays.copyOfRange(input, 1, input.length);
        StoredObject object = StoredObject.encode(ObjectKind.COMMIT, links, body);
        CommitObject commit;
        try {
            commit = CommitObject.DECODER.decode(object);
        } catch (CorruptObjectException e) {
            return;
        }
        CommitObject again = CommitObject.write(
                commit.root(),
                commit.schema(),
                commit.parents(),
                commit.sequence(),
                commit.time(),
                new CommitInfo(commit.transaction(), commit.author(), commit.message()),
                commit.skipPointer(),
                new ObjectBatch());
        assertThat(again).isEqualTo(commit);
        assertThat(commit.commit().toString()).isNotEmpty();
    }

    @FuzzTest
    void aRefValueIsReadAsItWasWritten(byte[] value) {
        HeadRef head = read(() -> HeadRef.parse("heads/main", value));
        if (head != null) {
            assertThat(HeadRef.parse("heads/main", head.value())).isEqualTo(head);
        }
        TagRef tag = read(() -> TagRef.parse("tags/t", value));
        if (tag != null) {
            assertThat(TagRef.parse("tags/t", tag.value())).isEqualTo(tag);
        }
        ExpiringRef expiring = read(() -> ExpiringRef.parse("expiring/1", value));
        if (expiring != null) {
            assertThat(ExpiringRef.parse("expiring/1", expiring.value())).isEqualTo(expiring);
        }
        StoreMeta meta = read(() -> StoreMeta.parse(value));
        if (meta != null) {
            assertThat(StoreMeta.parse(meta.value())).isEqualTo(meta);
            assertThat(StoreMeta.parse(StoreMeta.withCompression(value, true)).compress())
                    .isTrue();
        }
        Long gc = read(() -> CollectionEpochs.epoch(value));
        if (gc != null) {
            assertThat(CollectionEpochs.epoch(CollectionEpochs.value(gc))).isEqualTo(gc);
        }
        Long epoch = read(() -> HistoryCutsRef.epoch(HistoryCutsRef.inEpoch(value, HistoryCutsRef.epoch(value))));
        if (epoch != null) {
            assertThat(epoch).isEqualTo(HistoryCutsRef.epoch(value));
        }
    }

    /** The name of an expiring ref has exactly one moment, and names sort by it. */
    @FuzzTest
    void theNameOfAnExpiringRefTellsItsTime(byte[] input) {
        String ref = ExpiringRef.PREFIX + new String(input, StandardCharsets.UTF_8);
        Long until = read(() -> ExpiringRef.until(ref));
        if (until != null) {
            assertThat(until).isNotNegative();
            assertThat(ExpiringRef.until(ExpiringRef.name(until))).isEqualTo(until);
            assertThat(ref).startsWith(ExpiringRef.name(until).substring(0, ExpiringRef.PREFIX.length() + 20));
        }
    }

    @FuzzTest
    void aValidCutsObjectIsTheOnlyOneForItsContent(byte[] body) {
        StoredObject object = StoredObject.encode(ObjectKind.CUTS, List.of(), body);
        HistoryCuts cuts = read(() -> HistoryCuts.DECODER.decode(object));
        if (cuts != null) {
            assertThat(cuts.encode().id()).isEqualTo(object.id());
        }
    }

    private interface Reading<T> {
        T get();
    }

    private static <T> @Nullable T read(Reading<T> reading) {
        try {
            return reading.get();
        } catch (CorruptObjectException | UnreadableTreeException e) {
            assertThat(e.getMessage()).isNotBlank();
            return null;
        }
    }

    /** An allowed name finds its revision; any other name is refused or finds nothing. */
    @FuzzTest
    void aRevisionNameFindsItsCommitOrNothing(byte[] input) {
        String name = new String(input, StandardCharsets.UTF_8);
        if (RefName.allowed(name) && !name.equals("main")) {
            assertThat(RefName.check(name)).isEqualTo(name);
            ROOT.tag(name);
            assertThat(ROOT.at(name).commit().id())
                    .isEqualTo(ROOT.head().commit().id());
            ROOT.deleteTag(name, Duration.ZERO);
        } else {
            assertThat(catchThrowable(() -> ROOT.tag(name)))
                    .satisfiesAnyOf(
                            fault -> assertThat(fault).isInstanceOf(InvalidNameException.class),
                            fault -> assertThat(name).isEqualTo("main"));
        }
        Throwable fault = catchThrowable(() -> ROOT.at(name));
        if (fault != null) {
            assertThat(fault).isInstanceOf(RevisionNotFoundException.class);
            assertThat(fault.getMessage()).doesNotContainPattern("\\p{Cntrl}");
        }
    }
}
