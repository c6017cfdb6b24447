package io.revtree.service.table;

import com.google.protobuf.ByteString;
import java.nio.charset.Charset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A CSV file to import.
 *
 * @param name its name in errors
 * @param bytes its content
 * @param charset its encoding; null to find that out
 * @param skipped the headings of the columns that are not imported
 */
public record TableFile(
        String name, ByteString bytes, @Nullable Charset charset, List<String> skipped) {}
