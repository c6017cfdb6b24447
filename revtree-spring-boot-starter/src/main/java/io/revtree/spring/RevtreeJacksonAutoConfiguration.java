package io.revtree.spring;

import io.revtree.ConfigRoot;
import java.util.stream.Collectors;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Auto-configuration that lets Jackson 2 or 3 write and read protobuf messages. */
@AutoConfiguration
@EnableConfigurationProperties(RevtreeProperties.class)
public final class RevtreeJacksonAutoConfiguration {

    private static MessageJson json(RevtreeProperties properties, ObjectProvider<ConfigRoot> roots) {
        return new MessageJson(
                properties.rootType(),
                () -> roots.stream()
                        .flatMap(root -> root.head().schema().secretFields().stream())
                        .collect(Collectors.toSet()));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(com.fasterxml.jackson.databind.ObjectMapper.class)
    static class Jackson2 {

        @Bean
        com.fasterxml.jackson.databind.Module revtreeJackson2Module(
                RevtreeProperties properties, ObjectProvider<ConfigRoot> roots) {
            return new Jackson2Module(json(properties, roots));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(tools.jackson.databind.ObjectMapper.class)
    static class Jackson3 {

        @Bean
        tools.jackson.databind.JacksonModule revtreeJackson3Module(
                RevtreeProperties properties, ObjectProvider<ConfigRoot> roots) {
            return new Jackson3Module(json(properties, roots));
        }
    }
}
