package io.revtree.spring;

import io.revtree.ConfigRoot;
import java.util.stream.Collectors;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.JacksonModule;

/** Auto-configuration that lets Jackson write and read protobuf messages. */
@AutoConfiguration
@ConditionalOnClass(JacksonModule.class)
@EnableConfigurationProperties(RevtreeProperties.class)
public final class RevtreeJacksonAutoConfiguration {

    @Bean
    JacksonModule revtreeJacksonModule(RevtreeProperties properties, ObjectProvider<ConfigRoot> roots) {
        return new RevtreeJacksonModule(new MessageJson(
                properties.rootType(),
                () -> roots.stream()
                        .flatMap(root -> root.head().schema().secretFields().stream())
                        .collect(Collectors.toSet())));
    }
}
