package io.revtree.internal.proto.schema;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/** Check that protobuf can call the generated classes of a program on the module path. */
final class ModuleExports {

    private ModuleExports() {}

    /**
     * Checks the packages of all files that the type of a message is made of.
     *
     * @throws InvalidSchemaException if the program's module hides some of them from protobuf
     */
    static void check(Message root) {
        Set<String> problems = new LinkedHashSet<>();
        check(root.getDescriptorForType().getFile(), root.getClass().getModule(), new HashSet<>(), problems);
        SchemaProblems.refuse(problems);
    }

    private static void check(FileDescriptor file, Module program, Set<String> done, Set<String> problems) {
        if (!done.add(file.getName())) {
            return;
        }
        Module protobuf = Message.class.getModule();
        String generated =
                file.getOptions().hasJavaPackage() ? file.getOptions().getJavaPackage() : file.getPackage();
        // On the class path, everything is exported, and listing the packages takes long.
        if (!program.isExported(generated, protobuf) && program.getPackages().contains(generated)) {
            problems.add("protobuf cannot use the classes generated from %s; add to module-info.java: exports %s to %s;"
                    .formatted(file.getName(), generated, protobuf.getName()));
        }
        file.getDependencies().forEach(dependency -> check(dependency, program, done, problems));
    }
}
