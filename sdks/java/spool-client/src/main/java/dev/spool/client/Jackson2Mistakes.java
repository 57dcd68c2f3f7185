package dev.spool.client;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.std.ContainerDeserializerBase;
import com.fasterxml.jackson.databind.deser.std.ReferenceTypeDeserializer;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Describes the deserializers of Jackson 2. */
final class Jackson2Mistakes extends JacksonMistakes<JavaType, JsonDeserializer<?>> {
  private final ObjectMapper mapper;

  Jackson2Mistakes(ObjectMapper mapper) {
    this.mapper = mapper;
  }

  boolean explain(Exception failure) {
    return failure instanceof InvalidDefinitionException
        || (failure instanceof MismatchedInputException mismatch
            && explainsMismatch(mismatch.getTargetType(), mismatch.getOriginalMessage()));
  }

  @Override
  boolean hasProblemHandlers() {
    return mapper.getDeserializationConfig().getProblemHandlers() != null;
  }

  @Override
  JavaType typeOf(Type type) {
    return mapper.constructType(type);
  }

  @Override
  void visitType(JavaType type) {
    try {
      visit(
          ((DefaultDeserializationContext) mapper.getDeserializationContext())
              .createDummyInstance(mapper.getDeserializationConfig())
              .findRootValueDeserializer(type));
    } catch (JsonMappingException e) {
      report(e.getOriginalMessage());
    }
  }

  @Override
  void visit(@Nullable JsonDeserializer<?> reader) {
    if (reader instanceof AbstractDeserializer) {
      visitAbstract(reader.handledType(), reader.getObjectIdReader() != null);
    } else if (reader instanceof ContainerDeserializerBase<?> container) {
      boolean isPolymorphic = container.getContentType().getTypeHandler() != null;
      visitContainer(container.handledType(), container.getContentDeserializer(), isPolymorphic);
    } else if (reader instanceof ReferenceTypeDeserializer<?> reference) {
      JavaType content = reference.getValueType().getReferencedType();
      if (content != null
          && content.getTypeHandler() == null
          && content.getValueHandler() == null) {
        visitType(content);
      }
    } else if (reader instanceof BeanDeserializerBase bean) {
      var properties = new ArrayList<Property<JsonDeserializer<?>>>();
      bean.properties()
          .forEachRemaining(property ->
              properties.add(
                  new Property<>(
                      property.getType().getRawClass(),
                      property.getValueDeserializer(),
                      property.hasValueTypeDeserializer(),
                      property.getMember() instanceof AnnotatedMethod method
                          && method.getParameterCount() == 0)));
      visitBean(
          bean.getValueType(),
          bean.handledType(),
          creatorOf(bean.getValueInstantiator()),
          properties);
    } else if (reader != null && reader.logicalType() == null) {
      visitUntyped(reader.getClass(), reader.handledType());
    }
  }

  private static Creator creatorOf(ValueInstantiator creators) {
    if (creators.canCreateUsingDefault() || creators.canCreateFromObjectWith()) {
      return Creator.PROPERTIES;
    }
    if (creators.canCreateUsingDelegate() || creators.canCreateUsingArrayDelegate()) {
      return Creator.DELEGATE;
    }
    return creators.canInstantiate() ? Creator.SCALAR : Creator.NONE;
  }

  @Override
  boolean isWrittenAsObject(JavaType type) {
    var isObject = new AtomicBoolean();
    try {
      mapper.acceptJsonFormatVisitor(
          type,
          new JsonFormatVisitorWrapper.Base() {
            @Override
            public @Nullable JsonObjectFormatVisitor expectObjectFormat(JavaType written) {
              isObject.set(true);
              return null;
            }
          });
    } catch (JsonMappingException e) {
      return false;
    }
    return isObject.get();
  }
}
