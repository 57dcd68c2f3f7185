package dev.spool.spring;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.spool.client.Codec;
import dev.spool.client.Jackson2Codec;
import dev.spool.client.Jackson3Codec;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.json.JsonMapper;

/** Writes payloads with the application's mapper, of whichever Jackson it has. */
final class CodecConfigurations {
  private CodecConfigurations() {}

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(JsonMapper.class)
  @ConditionalOnSingleCandidate(JsonMapper.class)
  static class Jackson3 {
    @Bean
    @ConditionalOnMissingBean
    Codec spoolJackson3Codec(JsonMapper mapper) {
      return new Jackson3Codec(mapper);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(ObjectMapper.class)
  @ConditionalOnSingleCandidate(ObjectMapper.class)
  static class Jackson2 {
    @Bean
    @ConditionalOnMissingBean
    Codec spoolJackson2Codec(ObjectMapper mapper) {
      return new Jackson2Codec(mapper);
    }
  }
}
