package com.example.inventory;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigEvent;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.ContainerPath;
import io.revtree.NodePath;
import io.revtree.Registration;
import io.revtree.RevisionId;
import io.revtree.TypedEvent;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** HTTP endpoints for the devices and their history. */
@RestController
class DeviceController {

    private static final ContainerPath<Device> DEVICES = ContainerPath.of("/devices", Device.class);

    private final ConfigRoot root;
    private final Set<SseEmitter> streams = ConcurrentHashMap.newKeySet();

    DeviceController(ConfigRoot root) {
        this.root = root;
    }

    @GetMapping("/devices")
    List<Device> list() {
        return root.list(DEVICES);
    }

    @PostMapping("/devices")
    @ResponseStatus(HttpStatus.CREATED)
    void add(@RequestBody Device device) {
        root.add(DEVICES, device);
    }

    @GetMapping("/devices/{id}")
    ResponseEntity<Device> get(@PathVariable String id) {
        NodePath<Device> path = DEVICES.child(id);
        ConfigSnapshot now = root.head();
        return ResponseEntity.ok().eTag(now.revision(path, 0).toString()).body(now.get(path));
    }

    /** Answers 412 if the device has changed since the client read it. */
    @PutMapping("/devices/{id}")
    void update(@PathVariable String id, @RequestHeader("If-Match") RevisionId etag, @RequestBody Device device) {
        NodePath<Device> path = DEVICES.child(id);
        root.transactVoid(tx -> tx.require(path, 0, etag).update(path, device));
    }

    @GetMapping("/devices/{id}/history")
    List<ConfigEvent> history(@PathVariable String id) {
        try (Stream<ConfigEvent> events = root.history(DEVICES.child(id).toString())) {
            return events.limit(100).toList();
        }
    }

    /** Undoes the newest change of a device. Doing it again brings the change back. */
    @PostMapping("/devices/{id}/undo")
    void undo(@PathVariable String id) {
        NodePath<Device> path = DEVICES.child(id);
        try (Stream<Commit> log = root.log(path)) {
            log.findFirst().ifPresent(newest -> root.restore(path, newest.id() + "~1"));
        }
    }

    /**
     * Streams all changes; the first event says since which commit. Each stream ends after a while, because the server does
     * not notice when a browser is gone. The others reconnect, and continue where they were.
     */
    @GetMapping(path = "/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    SseEmitter events(@RequestHeader(name = "Last-Event-ID", required = false) String last) {
        SseEmitter stream = new SseEmitter();
        Consumer<TypedEvent<Device>> listener = event -> send(stream, event.source());
        Registration watch = last == null
                ? root.watchState(DEVICES.each(), listener)
                : root.watch(DEVICES.each(), CommitId.parse(last), listener);
        streams.add(stream);
        stream.onTimeout(stream::complete);
        stream.onCompletion(() -> {
            streams.remove(stream);
            watch.close();
        });
        return stream;
    }

    /** Ends the streams before the server waits for all requests to end. */
    @EventListener(ContextClosedEvent.class)
    void endStreams() {
        streams.forEach(SseEmitter::complete);
    }

    private static void send(SseEmitter stream, ConfigEvent event) {
        try {
            stream.send(SseEmitter.event().id(event.upTo().toString()).data(event));
        } catch (IOException e) {
            stream.completeWithError(e);
        }
    }
}
