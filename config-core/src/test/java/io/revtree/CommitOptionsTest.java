package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.internal.fault.LimitExceededException;
import io.revtree.sample.Adapter;
import io.revtree.store.KvStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The author and the message that a branch gives to all commits made through it. */
class CommitOptionsTest {

    private final KvStore store = Sample.store();
    private final ConfigRoot root = ConfigRoot.builder(store).author("root").create(Sample.base());
    private final ConfigBranch anna = root.with(CommitOptions.standard().author("anna"));

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private void newest(String author, String message) {
        Commit commit = root.head().commit();
        assertThat(commit.author()).isEqualTo(author);
        assertThat(commit.message()).isEqualTo(message);
    }

    @Test
    void everyCommitThroughTheBranchCarriesTheOptions() {
        ConfigBranch both = anna.with(CommitOptions.standard().message("why"));
        ConfigBranch topic = root.branch("topic", "main");
        Sample.set(topic, "4", "4.0");

        Sample.set(both, "1", "2.0");
        newest("anna", "why");
        both.transactVoid(tx -> Sample.set(tx, "1", "3.0"));
        newest("anna", "why");
        both.restore("/adapters/1", "main~1");
        newest("anna", "why");
        both.revert("main");
        newest("anna", "why");
        both.cherryPick("topic");
        newest("anna", "why");
        both.merge("topic");
        newest("anna", "why");
        try (ConfigProxy proxy = both.proxy("/adapters/1")) {
            proxy.update("/", Sample.adapter("1", "5.0"));
        }
        newest("anna", "why");
    }

    @Test
    void unsetOptionsKeepTheDefaultOfEachCall() {
        ConfigBranch topic = root.branch("topic", "main");
        topic.transactVoid(tx -> Sample.set(tx.message("from the topic"), "4", "4.0"));
        anna.cherryPick("topic");
        newest("anna", "from the topic");
        anna.merge("topic");
        newest("anna", "merge topic into main");
        root.with(CommitOptions.standard().message("why")).restore("/adapters/4", "main~2");
        newest("root", "why");
        anna.transactVoid(tx -> Sample.set(tx.author("bob").message("mine"), "4", "5.0"));
        newest("bob", "mine");
    }

    @Test
    void aSingleEditSaysWhatItDid() {
        Sample.set(root, "1", "2.0");
        newest("root", "update /adapters/1");
        root.edit(
                "/adapters/1",
                Adapter.class,
                adapter -> adapter.toBuilder().setVersion("3").build());
        newest("root", "update /adapters/1");
        root.add("/adapters", Sample.adapter("9"));
        newest("root", "add to /adapters");
        root.put("/adapters/9", Sample.adapter("9", "1"));
        newest("root", "put /adapters/9");
        try (ConfigProxy proxy = root.proxy("/adapters/9")) {
            proxy.update("/", Sample.adapter("9", "2"));
            newest("root", "update /adapters/9");
        }
        root.remove("/adapters/9");
        newest("root", "remove /adapters/9");
        String longKey = "\ud83d\ude00".repeat(100);
        root.put(ConfigPath.format("/adapters/{}", longKey), Sample.adapter(longKey));
        newest("root", "put /adapters/" + longKey.substring(0, 186));
    }

    @Test
    void aTransactionSaysWhatItsEditsDid() {
        root.transactVoid(tx -> {
            Sample.set(tx, "1", "2.0");
            Sample.set(tx.strict(), "1", "2.0");
            assertThatThrownBy(() -> tx.remove("/adapters/absent")).isInstanceOf(NodeNotFoundException.class);
        });
        newest("root", "update /adapters/1");
        try (ConfigProxy proxy = root.proxy("/adapters/2");
                ConfigTransaction tx = proxy.begin()) {
            tx.update("/", Sample.adapter("2", "2.0"));
            tx.commit();
        }
        newest("root", "update /adapters/2");
        root.transactVoid(tx -> {
            tx.restore("/adapters/1", "main~2");
            tx.remove("/adapters/0");
            for (int i = 0; i < 1_000; i++) {
                tx.put("/adapters/n" + i, Sample.adapter("n" + i));
            }
        });
        newest("root", "restore /adapters/1, remove /adapters/0, put /adapters/n0 and 999 more edits");
    }

    @Test
    void aTransactionCanHaveAnEmptyMessage() {
        root.transactVoid(tx -> Sample.set(tx.message(""), "1", "2.0"));
        newest("root", "");
        root.with(CommitOptions.standard().message("")).transactVoid(tx -> Sample.set(tx, "1", "3.0"));
        newest("root", "");
    }

    @Test
    void theBranchItselfStaysAsItWas() {
        Sample.set(anna, "1", "2.0");
        assertThat(Sample.version(root, "1")).isEqualTo("2.0");
        Sample.set(root, "1", "3.0");
        assertThat(root.head().commit().author()).isEqualTo("root");
    }

    @Test
    void aTextThatNoCommitCanHaveIsRefusedAtOnce() {
        assertThatThrownBy(() -> CommitOptions.standard().author("a".repeat(2000)))
                .isInstanceOf(LimitExceededException.class);
    }
}
