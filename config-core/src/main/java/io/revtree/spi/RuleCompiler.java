package io.revtree.spi;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import java.util.Map;
import java.util.Set;

/** Compiler of the rules that annotations put on values, such as those of protovalidate. */
public interface RuleCompiler {

    /**
     * The schema whose rules are compiled. All names are full names.
     *
     * @param files all files, each behind its imports, with the types that an Any can hold
     * @param root the type of the root
     * @param childFields the fields whose values are nodes of their own, where their message is a node
     * @param unstoredFields the REAL_TIME fields, which no stored message has
     * @param secretFields the fields that are marked as secrets; a message field stands for the strings and bytes below it
     */
    record Source(
            FileDescriptorSet files,
            String root,
            Set<String> childFields,
            Set<String> unstoredFields,
            Set<String> secretFields) {}

    /**
     * Compiles all rules that a tree of a schema can meet.
     *
     * @param schema the schema
     * @return the rules by the type of node; a type without any may be absent
     * @throws io.revtree.ConfigException if rules cannot be enforced, with a list of all
     */
    Map<String, NodeRules> compile(Source schema);
}
