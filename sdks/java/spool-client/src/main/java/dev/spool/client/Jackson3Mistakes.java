package dev.spool.client;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.ContainerDeserializerBase;
import tools.jackson.databind.deser.std.ReferenceTypeDeserializer;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;

/** Describes the deserializers of Jackson 3. */
final class Jackson3Mistakes extends JacksonMistakes<JavaType, ValueDeserializer<?>> {
  private final ObjectMapper mapper;

  Jackson3Mistakes(ObjectMapper mapper) {
    this.mapper = mapper;
  }

  boolean explain(Exception failure) {
    return failure instanceof InvalidDefinitionException
        || (failure instanceof MismatchedInputException mismatch
            && explainsMismatch(mismatch.getTargetType(), mismatch.getOriginalMessage()));
  }

  @Override
  boolean hasProblemHandlers() {
    return mapper.deserializationConfig().getProblemHandlers() != null;
  }

  @Override
  JavaType typeOf(Type type) {
    return mapper.constructType(type);
  }

  @Override
  void visitType(JavaType type) {
    try {
      visit(context().findRootValueDeserializer(type));
    } catch (DatabindException e) {
      report(e.getOriginalMessage());
    }
  }

  @Override
  void visit(@Nullable ValueDeserializer<?> reader) {
    if (reader instanceof AbstractDeserializer) {
      visitAbstract(reader.handledType(), reader.getObjectIdReader(context()) != null);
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
      var properties = new ArrayList<Property<ValueDeserializer<?>>>();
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

  /** A mapper hands out its context only with a parser. */
  private DeserializationContext context() {
    try (var parser = mapper.createParser("")) {
      return (DeserializationContext) parser.objectReadContext();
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
    } catch (DatabindException e) {
      return false;
    }
    return isObject.get();
  }
}
