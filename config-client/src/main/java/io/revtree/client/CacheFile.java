package io.revtree.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The last values of a watch on disk: a file for each server and each version of the class. A file is replaced atomically, so processes can share it. It begins with a SHA-256 of the key and
 * the content, which shows both damage and the file of another watch.
 */
final class CacheFile {
    private static final int HASH_BYTES = 32;

    private final Path folder;
    private final ByteString key;

    /** @param watch a text with everything that selects the value */
    CacheFile(Path folder, String watch) {
        this.folder = folder;
        this.key = sha256(ByteString.copyFromUtf8("format 1 " + watch));
    }

    /** Returns the values from some servers, oldest first, and passes on the faults of unreadable files. */
    List<ReceivedValue> read(List<String> servers, Consumer<IOException> faults) {
        List<ReceivedValue> values = new ArrayList<>();
        for (String name : Objects.requireNonNullElse(
                folder.toFile().list((parent, each) -> each.startsWith(hex(key))), new String[0])) {
            try {
                values.add(read(folder.resolve(name)));
            } catch (IOException e) {
                faults.accept(e);
            }
        }
        values.removeIf(value -> !servers.contains(value.server()));
        values.sort(Comparator.comparing(ReceivedValue::time));
        return values;
    }

    ReceivedValue read(Path file) throws IOException {
        try (InputStream stream = Files.newInputStream(file)) {
            ByteString hash = ByteString.copyFrom(stream.readNBytes(HASH_BYTES));
            ByteString content = ByteString.copyFrom(stream.readNBytes(2 * LiveFrame.BYTES_MAX));
            if (!hash.equals(sha256(key.concat(content)))) {
                throw new IOException("it is damaged, or belongs to another watch");
            }
            CodedInputStream in = content.newCodedInput();
            String server = in.readString();
            Instant time = Instant.ofEpochMilli(in.readInt64());
            return new ReceivedValue(server, time, in.readInt64(), in.readBytes(), in.readBytes(), in.readBytes());
        }
    }

    Path write(ReceivedValue value) throws IOException {
        ByteString.Output content = ByteString.newOutput();
        CodedOutputStream out = CodedOutputStream.newInstance(content);
        out.writeStringNoTag(value.server());
        out.writeInt64NoTag(value.time().toEpochMilli());
        out.writeInt64NoTag(value.sequence());
        out.writeBytesNoTag(value.types());
        out.writeBytesNoTag(value.bytes());
        out.writeBytesNoTag(value.readBy());
        out.flush();

        if (!Files.isDirectory(folder)) { // some JDKs refuse to create a folder where a link to one is
            Files.createDirectories(folder);
        }
        Path draft = Files.createTempFile(folder, "revtree", ".tmp"); // only its owner can read it
        try {
            // Unlike a channel, this stream outlasts the interrupt that closes the watch.
            try (FileOutputStream stream = new FileOutputStream(draft.toFile())) {
                sha256(key.concat(content.toByteString())).writeTo(stream);
                content.writeTo(stream);
                stream.getFD().sync();
            }
            String variant = hex(sha256(ByteString.copyFromUtf8(value.server()).concat(value.readBy())));
            return Files.move(
                    draft, folder.resolve(hex(key) + "-" + variant + ".revtree"), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    static ByteString sha256(ByteString bytes) {
        try {
            return ByteString.copyFrom(MessageDigest.getInstance("SHA-256").digest(bytes.toByteArray()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every JDK has it
        }
    }

    private static String hex(ByteString hash) {
        return HexFormat.of().formatHex(hash.toByteArray(), 0, 12);
    }
}
