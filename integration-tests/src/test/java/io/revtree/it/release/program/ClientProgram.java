package io.revtree.it.release.program;

import io.revtree.client.Live;
import io.revtree.client.RevtreeClient;
import io.revtree.client.RevtreeClientException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Sample service that reads the saved tree through the client. Its folder has the file {@code token} and the folder {@code cache}. */
public final class ClientProgram {

    private final String url;
    private final Path folder;

    /** Creates the program for a server. */
    public ClientProgram(String url, Path folder) {
        this.url = url;
        this.folder = folder;
    }

    private RevtreeClient client() {
        return RevtreeClient.to(url).tokenFile(folder.resolve("token")).timeout(Duration.ofMinutes(2));
    }

    /** Returns the values that the cache keeps, so it also works without a server. */
    public List<String> read() {
        try (RevtreeClient client = client().cache(folder.resolve("cache"))) {
            return List.of(
                    "whole: "
                            + describe(
                                    client.watch("/racks/Jyväskylä", Rack.class).get()),
                    "without children: "
                            + describe(client.withoutChildren()
                                    .watch("/racks/Jyväskylä", Rack.class)
                                    .get()),
                    "own: "
                            + client.ownValues()
                                    .watch("/profiles/silver", Profile.class)
                                    .get()
                                    .getMtu(),
                    "sealed: "
                            + client.keepSealed()
                                    .watch("/devices/d1", Device.class)
                                    .get()
                                    .getPassword()
                                    .startsWith("revtree:sealed:"),
                    "watches: "
                            + client.watches().stream().map(Live::path).sorted().toList());
        }
    }

    private static String describe(Rack rack) {
        return rack.getId() + " " + rack.getMode() + " " + rack.getFeed() + " "
                + rack.getPortsList().stream().map(Port::getNumber).toList();
    }

    /** Returns the lines of {@link #read}, and those that need a server. The edit must change the MTU of {@code /profiles/gold}. */
    public List<String> follow(Runnable edit) throws InterruptedException {
        List<String> lines = new ArrayList<>(read());
        try (RevtreeClient client = client().withoutCache()) {
            lines.add("revealed: "
                    + client.reveal().watch("/devices/d1", Device.class).get().getPassword());
            for (String path : List.of("/devices/d1", "/devices/none")) {
                try {
                    client.watch(path, Device.class).close();
                } catch (RevtreeClientException e) {
                    lines.add("refused: " + path);
                }
            }
            Live<Profile> gold = client.watch("/profiles/gold", Profile.class);
            BlockingQueue<Integer> mtus = new LinkedBlockingQueue<>();
            Live.Subscription listener = gold.onChange(profile -> mtus.add(profile.getMtu()));
            lines.add("first: " + mtus.poll(2, TimeUnit.MINUTES));
            edit.run();
            lines.add("next: " + mtus.poll(2, TimeUnit.MINUTES));
            listener.close();
            lines.add("stale: " + gold.staleSince() + " " + gold.staleReason());
        }
        return lines;
    }
}
