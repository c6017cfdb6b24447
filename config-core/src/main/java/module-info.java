/** The configuration tree: schema, paths, revisions, transactions and history, over any store. */
@SuppressWarnings("module") // these modules are not there yet when this one is compiled
module io.revtree {
    requires com.github.luben.zstd_jni;
    requires com.google.gson;
    requires com.google.protobuf.util;
    requires org.slf4j;
    requires transitive com.google.protobuf;
    requires transitive io.revtree.store;
    requires static transitive org.jspecify;

    exports io.revtree;
    exports io.revtree.folder;
    exports io.revtree.options;
    exports io.revtree.spi;
    exports io.revtree.status;

    // The bridge, and the records that it hands out.
    exports io.revtree.internal.bridge to
            io.revtree.reconciler,
            io.revtree.server,
            io.revtree.service;
    exports io.revtree.internal.workflow.lease to
            io.revtree.reconciler,
            io.revtree.service;
    exports io.revtree.internal.workflow.proposal to
            io.revtree.service;
    exports io.revtree.internal.workflow.reconciler.call to
            io.revtree.reconciler,
            io.revtree.server,
            io.revtree.service;
    exports io.revtree.internal.workflow.reconciler.edit to
            io.revtree.reconciler;
    exports io.revtree.internal.workflow.reconciler.input to
            io.revtree.reconciler;
    exports io.revtree.internal.workflow.reconciler.ledger to
            io.revtree.reconciler;
    exports io.revtree.internal.workflow.reconciler.settings to
            io.revtree.reconciler,
            io.revtree.service;

    // Exceptions, codecs and utilities, which lead to no tree.
    exports io.revtree.internal.fault to
            io.revtree.protovalidate,
            io.revtree.reconciler,
            io.revtree.server,
            io.revtree.service,
            io.revtree.spring;
    exports io.revtree.internal.proto.evolution to
            io.revtree.service;
    exports io.revtree.internal.proto.json to
            io.revtree.protovalidate,
            io.revtree.reconciler,
            io.revtree.server,
            io.revtree.service,
            io.revtree.spring;
    exports io.revtree.internal.proto.value to
            io.revtree.server,
            io.revtree.service;
    exports io.revtree.internal.util.align to
            io.revtree.service;
    exports io.revtree.internal.util.memory to
            io.revtree.reconciler,
            io.revtree.server,
            io.revtree.service;
    exports io.revtree.internal.util.thread to
            io.revtree.reconciler,
            io.revtree.service;

    // Generated classes of stored records, which protobuf reads by reflection.
    exports io.revtree.apply to
            com.google.protobuf;
    exports io.revtree.deadline to
            com.google.protobuf,
            io.revtree.service;
    exports io.revtree.index to
            com.google.protobuf;
    exports io.revtree.ledger to
            com.google.protobuf,
            io.revtree.service;
    exports io.revtree.proposal to
            com.google.protobuf,
            io.revtree.service;

    uses io.revtree.spi.RuleCompiler;
    uses io.revtree.spi.SecretCipher;

    provides io.revtree.store.internal.BackupTagger with
            io.revtree.internal.commit.repository.UnconfirmedTagger;
}
