package dev.spool.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.CreatorProperty;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link PrimitiveRule} in Jackson 2. FAIL_ON_NULL_FOR_PRIMITIVES alone would also
 * refuse what the mapper itself has left out.
 */
final class Jackson2Primitives extends BeanDeserializerModifier {
  private static final long serialVersionUID = 1;

  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> reader) {
    return PrimitiveRule.isPrimitiveOrBox(bean.getBeanClass())
        ? new Checked(reader, null, false)
        : reader;
  }

  /** A naming strategy changes the name of the property, but not that of its parameter. */
  private static boolean hasMutableField(DeserializationContext context, CreatorProperty property) {
    var member = property.getMember();
    if (member == null) {
      return false;
    }
    String name = context.getAnnotationIntrospector().findImplicitPropertyName(member);
    return PrimitiveRule.hasMutableField(
        member.getDeclaringClass(), name == null ? property.getName() : name);
  }

  private static final class Checked extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;

    private final @Nullable CreatorProperty parameter;
    private final boolean isMutable;

    Checked(JsonDeserializer<?> reader, @Nullable CreatorProperty parameter, boolean isMutable) {
      super(reader);
      this.parameter = parameter;
      this.isMutable = isMutable;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> reader) {
      return new Checked(reader, parameter, isMutable);
    }

    @Override
    public JsonDeserializer<?> createContextual(
        DeserializationContext context, @Nullable BeanProperty property)
        throws JsonMappingException {
      JsonDeserializer<?> reader = super.createContextual(context, property).getDelegatee();
      return property instanceof CreatorProperty given && given.getType().isPrimitive()
          ? new Checked(reader, given, hasMutableField(context, given))
          : reader;
    }

    @Override
    public Object getAbsentValue(DeserializationContext context) throws JsonMappingException {
      if (parameter == null) {
        return super.getAbsentValue(context);
      }
      Class<?> type = parameter.getType().getRawClass();
      return isMutable
              || parameter.isIgnorable()
              || PrimitiveRule.omitsZero(
                  parameter.getAnnotation(JsonInclude.class),
                  parameter.getContextAnnotation(JsonInclude.class),
                  context.getConfig().getDefaultPropertyInclusion(type))
          ? PrimitiveRule.zeroOf(type)
          : context.reportInputMismatch(type, PrimitiveRule.MISSING, type, parameter.getName());
    }
  }
}
