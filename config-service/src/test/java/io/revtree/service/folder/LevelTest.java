package io.revtree.service.folder;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.internal.bridge.FilePatterns;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LevelTest {

    @Test
    void theLevelsOfAFolderHaveTheSameFilesAsItsPatterns() {
        long seed = Long.getLong("revtree.seed", 1);
        Random random = new Random(seed);
        Schema schema = Schema.builder(DescriptorProto.getDefaultInstance())
                .child("google.protobuf.DescriptorProto.nested_type", "name")
                .child("google.protobuf.DescriptorProto.field", "number")
                .child("google.protobuf.DescriptorProto.options")
                .build();
        List<String> choices = paths(List.of("a", "%61", "%2a", "*"), List.of("1", "*"));
        for (int round = 0; round < 200; round++) {
            Collections.shuffle(choices, random);
            FilePatterns patterns = FilePatterns.of(schema, choices.subList(0, 1 + random.nextInt(4)));
            Level root = Level.root(schema, patterns);
            for (String path : paths(List.of("a", "b", "%2A"), List.of("1", "2"))) {
                Level level = root;
                for (String segment : ConfigPath.parse(path).segments()) {
                    level = level == null ? null : level.below(segment);
                }
                assertThat(level != null && level.isFile)
                        .as("%s in %s, seed %d", path, patterns.patterns(), seed)
                        .isEqualTo(patterns.isFile(path));
            }
        }
    }

    private static List<String> paths(List<String> names, List<String> numbers) {
        List<String> paths = new ArrayList<>(List.of("/", "/options"));
        for (String name : names) {
            paths.add("/nested_type/" + name);
            numbers.forEach(number -> paths.add("/nested_type/" + name + "/field/" + number));
        }
        return paths;
    }
}
