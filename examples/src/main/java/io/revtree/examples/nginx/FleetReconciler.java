package io.revtree.examples.nginx;

import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.store.KvStores;
import java.nio.file.Path;

/** The program that keeps one nginx running for each server of a tree. Its arguments are the store's URL and a folder for nginx. */
final class FleetReconciler {
    public static void main(String[] args) throws InterruptedException {
        ConfigRoot root = ConfigRoot.load(KvStores.open(args[0]), Fleet.getDefaultInstance());
        Runtime.getRuntime().addShutdownHook(new Thread(start(root, Path.of(args[1]))::close));
        Thread.currentThread().join();
    }

    static Reconciler start(ConfigRoot root, Path folder) {
        var builder = Reconciler.builder(root, "nginx", "/servers/*", Server.class);
        return builder.waves("1,100%").check(new PageCheck(folder)).start(target -> {
            Nginx nginx = Renaming.nginxOf(target, folder);
            if (target.isRemoved()) {
                nginx.stop();
                return;
            }
            Server server = target.wanted();
            Profile profile = target.view().get(ConfigPath.format("/profiles/{}", server.getProfile()), Profile.class);
            String refusal = nginx.test(server, profile);
            if (refusal != null) {
                throw new PermanentFailure(refusal);
            }
            nginx.serve(server, profile);
        });
    }
}
