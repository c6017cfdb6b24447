module consumers.modules {
    requires io.revtree;
    requires io.revtree.reconciler;

    exports consumers.modules.exported to
            com.google.protobuf;
}
