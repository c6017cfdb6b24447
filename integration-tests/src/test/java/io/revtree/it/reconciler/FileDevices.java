package io.revtree.it.reconciler;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Devices that several processes reach, each a file with the highest number that it has seen and its state. A device refuses calls with
 * lower numbers. Thread-safe.
 */
final class FileDevices {

    /** The state of a device that has been wiped, or was never called. */
    static final String BLANK = "blank";

    /** A fault of one call. Each strikes after the device has taken the state, so that only another call can put it right. */
    enum Fault {
        /** The call throws. */
        FAILS,
        /** The call waits until it is interrupted. */
        HANGS,
        /** The call ignores interrupts until it is released, and then sends its state once more. */
        IS_LATE
    }

    private final Path folder;

    FileDevices(Path folder) {
        this.folder = folder;
    }

    /** Sends a state to a device, and meets the fault that was planned for it. */
    void call(String device, long number, String state) throws IOException, InterruptedException {
        note("call " + device);
        write(device, number, state);
        if (strikes(device, Fault.FAILS)) {
            throw new IOException(device + " has closed the connection");
        } else if (strikes(device, Fault.HANGS)) {
            Thread.currentThread().join();
        } else if (strikes(device, Fault.IS_LATE)) {
            while (!Files.deleteIfExists(folder.resolve(device + ".released"))) {
                LockSupport.parkNanos(50_000_000);
                Thread.interrupted();
            }
            write(device, number, state);
        }
    }

    private boolean strikes(String device, Fault fault) throws IOException {
        return Files.deleteIfExists(marker(device, fault));
    }

    private synchronized void write(String device, long number, String state) throws IOException {
        try (FileChannel lock = FileChannel.open(folder.resolve("lock"), CREATE, WRITE)) {
            lock.lock(); // ends with the channel
            if (number < Long.parseLong(read(device).get(0))) {
                note("fenced " + device);
            } else {
                Path next = Files.write(folder.resolve("next"), List.of(Long.toString(number), state));
                Files.move(next, folder.resolve(device), ATOMIC_MOVE);
            }
        }
    }

    private List<String> read(String device) {
        return lines(device, List.of("0", BLANK));
    }

    private void note(String event) throws IOException {
        Files.writeString(folder.resolve("events"), event + "\n", CREATE, APPEND);
    }

    String state(String device) {
        return read(device).get(1);
    }

    /** Returns "call DEVICE" for each call so far, and "fenced DEVICE" for each refusal. */
    List<String> events() {
        return lines("events", List.of());
    }

    /** Plans a fault for the next call of a device. */
    void plan(String device, Fault fault) throws IOException {
        Files.writeString(marker(device, fault), "");
    }

    boolean isPlanned(String device, Fault fault) {
        return Files.exists(marker(device, fault));
    }

    /** Lets the late call of a device go on. */
    void release(String device) throws IOException {
        Files.writeString(folder.resolve(device + ".released"), "");
    }

    private Path marker(String device, Fault fault) {
        return folder.resolve(device + "." + fault);
    }

    private List<String> lines(String name, List<String> otherwise) {
        Path file = folder.resolve(name);
        try {
            return Files.exists(file) ? Files.readAllLines(file) : otherwise;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
