module consumers.modules {
    requires io.revtree;

    exports consumers.modules.exported to
            com.google.protobuf;
}
