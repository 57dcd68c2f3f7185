package dev.spool.client;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.impl.SetterlessProperty;
import com.fasterxml.jackson.databind.deser.impl.UnsupportedTypeDeserializer;
import com.fasterxml.jackson.databind.deser.std.ContainerDeserializerBase;
import com.fasterxml.jackson.databind.deser.std.ReferenceTypeDeserializer;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Finds the classes that a mapper of Jackson 2 cannot read, by walking its deserializers. */
final class Jackson2Mistakes {
  private final ObjectMapper mapper;
  private final Set<JavaType> seen = new HashSet<>();
  private final List<String> found = new ArrayList<>();

  private Jackson2Mistakes(ObjectMapper mapper) {
    this.mapper = mapper;
  }

  static List<String> in(ObjectMapper mapper, Type type) {
    var walk = new Jackson2Mistakes(mapper);
    // Such a handler can create what Jackson cannot.
    if (mapper.getDeserializationConfig().getProblemHandlers() == null) {
      walk.visitRoot(mapper.constructType(type));
    }
    return walk.found.stream().distinct().toList();
  }

  static boolean explain(ObjectMapper mapper, Exception failure) {
    return failure instanceof InvalidDefinitionException
        || (failure instanceof MismatchedInputException mismatch
            && mismatch.getTargetType() != null
            && String.valueOf(mismatch.getOriginalMessage())
                .contains(JacksonCodec.NO_CREATOR_FOR_OBJECTS)
            && isWrittenAsObject(mapper, mapper.constructType(mismatch.getTargetType())));
  }

  private void visitRoot(JavaType type) {
    try {
      visit(
          ((DefaultDeserializationContext) mapper.getDeserializationContext())
              .createDummyInstance(mapper.getDeserializationConfig())
              .findRootValueDeserializer(type));
    } catch (JsonMappingException e) {
      found.add(e.getOriginalMessage());
    }
  }

  private void visit(@Nullable JsonDeserializer<?> reader) {
    if (reader instanceof UnsupportedTypeDeserializer) {
      found.add(JacksonCodec.lacksModule(reader.handledType()));
    } else if (reader instanceof AbstractDeserializer && reader.getObjectIdReader() == null) {
      found.add(JacksonCodec.isAbstract(reader.handledType()));
    } else if (reader instanceof ContainerDeserializerBase<?> container) {
      visitUnlessPolymorphic(container);
    } else if (reader instanceof ReferenceTypeDeserializer<?> reference) {
      JavaType content = reference.getValueType().getReferencedType();
      if (content != null
          && content.getTypeHandler() == null
          && content.getValueHandler() == null) {
        visitRoot(content);
      }
    } else if (reader instanceof BeanDeserializerBase bean && seen.add(bean.getValueType())) {
      visitBean(bean);
    }
  }

  /** Only a payload says which subclass it needs. */
  private void visitUnlessPolymorphic(ContainerDeserializerBase<?> container) {
    // The type of an entry's value does not show whether it is polymorphic.
    if (container.getContentType().getTypeHandler() == null
        && container.handledType() != Map.Entry.class) {
      visit(container.getContentDeserializer());
    }
  }

  private void visitBean(BeanDeserializerBase bean) {
    ValueInstantiator creators = bean.getValueInstantiator();
    if (creators.canCreateUsingDefault() || creators.canCreateFromObjectWith()) {
      bean.properties()
          .forEachRemaining(
              property -> {
                // Jackson creates an inner class with the instance of the class around it.
                if (!isOnlyAGetter(property)
                    && !property.hasValueTypeDeserializer()
                    && !JacksonCodec.isInner(
                        property.getType().getRawClass(), bean.handledType())) {
                  visit(property.getValueDeserializer());
                }
              });
    } else if (!creators.canCreateUsingDelegate()
        && !creators.canCreateUsingArrayDelegate()
        && (!creators.canInstantiate() || isWrittenAsObject(mapper, bean.getValueType()))) {
      found.add(JacksonCodec.lacksConstructor(bean.handledType()));
    }
  }

  /** Jackson may fill a list through its getter, but such a list is usually computed. */
  private static boolean isOnlyAGetter(SettableBeanProperty property) {
    return property instanceof SetterlessProperty;
  }

  /** A class such as an id may be written as a string, and rightly refuse an object. */
  private static boolean isWrittenAsObject(ObjectMapper mapper, JavaType type) {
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
