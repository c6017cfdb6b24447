package io.revtree.it.release;

import io.revtree.client.RevtreeClient;
import io.revtree.it.release.program.Device;
import io.revtree.it.release.program.Port;
import io.revtree.it.release.program.Profile;
import io.revtree.it.release.program.Rack;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the saved tree through the client, as a service would, and saves and restores the cache that this leaves in a folder. */
final class SavedClient {

    private static final String FILE = "client.zip";

    /** A cached value only serves the URL that it came from. */
    private static final String URL = "url";

    private final Release release;
    private final Path folder;

    SavedClient(Release release, Path folder) {
        this.release = release;
        this.folder = folder;
    }

    /** Writes the cache. The tree of the release must be saved already. */
    void record() throws IOException {
        try (KvStore store = new RocksDbBackup().open(release);
                ServedRelease server = new ServedRelease(release, store, Release.CLOCK, false, folder)) {
            Files.writeString(folder.resolve("token"), server.token("ida"));
            Files.writeString(folder.resolve(URL), server.uri().toString());
            read();
        }
        Map<String, byte[]> files = new TreeMap<>(Map.of(URL, Files.readAllBytes(folder.resolve(URL))));
        try (Stream<Path> cached = Files.list(folder.resolve("cache"))) {
            for (Path file : cached.toList()) {
                files.put("cache/" + file.getFileName(), Files.readAllBytes(file));
            }
        }
        release.write(FILE, Zip.write(files));
    }

    /** Returns the values in the saved cache. The client has no token, so it sends nothing to the saved URL. */
    List<String> readCache() throws IOException {
        Files.createDirectories(folder.resolve("cache"));
        for (Map.Entry<String, byte[]> file : Zip.read(release.read(FILE)).entrySet()) {
            Files.write(folder.resolve(file.getKey()), file.getValue());
        }
        return read();
    }

    private List<String> read() throws IOException {
        try (RevtreeClient client = RevtreeClient.to(Files.readString(folder.resolve(URL)))
                .tokenFile(folder.resolve("token"))
                .timeout(Duration.ofMinutes(2))
                .cache(folder.resolve("cache"))) {
            String rack = "/racks/Jyväskylä";
            Profile own =
                    client.ownValues().watch("/profiles/silver", Profile.class).get();
            Device sealed =
                    client.keepSealed().watch("/devices/d1", Device.class).get();
            return List.of(
                    "whole: " + describe(client.watch(rack, Rack.class).get()),
                    "without children: "
                            + describe(client.withoutChildren()
                                    .watch(rack, Rack.class)
                                    .get()),
                    "own: " + own.getMtu(),
                    "sealed: " + sealed.getPassword().startsWith("revtree:sealed:"));
        }
    }

    private static String describe(Rack rack) {
        return rack.getId() + " " + rack.getMode() + " " + rack.getFeed() + " "
                + rack.getPortsList().stream().map(Port::getNumber).toList();
    }
}
