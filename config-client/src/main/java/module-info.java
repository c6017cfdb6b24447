/** A client for services that read their settings from a Revtree server. */
module io.revtree.client {
    requires java.net.http;
    requires org.slf4j;
    requires transitive com.google.protobuf;
    requires static org.jspecify;

    exports io.revtree.client;
}
