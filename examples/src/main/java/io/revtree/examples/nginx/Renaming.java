package io.revtree.examples.nginx;

import io.revtree.reconciler.Target;
import java.io.IOException;

/** The way of a running nginx from the old path of its server to the new one. Between the two calls, its port identifies it. */
final class Renaming {

    private Renaming() {}

    /** Releases the nginx of a server that has moved away, and returns true. In any other call, adopts a released one. */
    static boolean handOver(Target<Server> target, Nginx nginx) throws IOException {
        String movedTo = target.movedTo();
        Server applied = target.applied();
        if (movedTo != null
                && applied != null
                && applied.getPort() == target.view().get(movedTo, Server.class).getPort()) {
            nginx.release(applied.getPort());
            return true;
        }
        Server server = target.isRemoved() ? target.tried() : target.wanted();
        if (server != null) {
            nginx.adopt(server.getPort());
        }
        return false;
    }
}
