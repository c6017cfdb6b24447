package io.revtree.examples.nginx;

import io.revtree.reconciler.Target;
import java.io.IOException;
import java.nio.file.Path;

/** The way of a running nginx from the old path of its server to the new one. Between the two calls, its port identifies it. */
final class Renaming {

    private Renaming() {}

    /** Returns the nginx at the path of a target. One that has moved away is released first, so that no removal stops it. */
    static Nginx nginxOf(Target<Server> target, Path folder) throws IOException {
        Nginx nginx = new Nginx(folder, target.path());
        String movedTo = target.movedTo();
        Server applied = target.applied();
        if (movedTo != null
                && applied != null
                && applied.getPort() == target.view().get(movedTo, Server.class).getPort()) {
            nginx.release(applied.getPort());
            return nginx;
        }
        Server server = target.isRemoved() ? target.tried() : target.wanted();
        if (server != null) {
            nginx.adopt(server.getPort());
        }
        return nginx;
    }
}
