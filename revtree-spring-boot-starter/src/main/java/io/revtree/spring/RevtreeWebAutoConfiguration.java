package io.revtree.spring;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Helps controllers of Spring MVC: faults become problem details, and {@code If-Match} a parameter. */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(RestControllerAdvice.class)
public final class RevtreeWebAutoConfiguration {

    @Bean
    FaultResponses revtreeFaultResponses(ObjectProvider<SchemaReadiness> readiness) {
        return new FaultResponses(readiness);
    }

    @Bean
    ETagConverter revtreeETagConverter() {
        return new ETagConverter();
    }
}
