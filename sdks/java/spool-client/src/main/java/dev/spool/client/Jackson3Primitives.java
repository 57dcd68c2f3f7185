package dev.spool.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.CreatorProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * Applies the {@link PrimitiveRule} in Jackson 3. Since 3.2, FAIL_ON_NULL_FOR_PRIMITIVES accepts a
 * missing value, and FAIL_ON_MISSING_CREATOR_PROPERTIES would refuse a missing object too.
 */
final class Jackson3Primitives extends ValueDeserializerModifier {
  private static final long serialVersionUID = 1;

  @Override
  public ValueDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> reader) {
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
    String name =
        context.getAnnotationIntrospector().findImplicitPropertyName(context.getConfig(), member);
    return PrimitiveRule.hasMutableField(
        member.getDeclaringClass(), name == null ? property.getName() : name);
  }

  private static final class Checked extends DelegatingDeserializer {
    private final @Nullable CreatorProperty parameter;
    private final boolean isMutable;

    Checked(ValueDeserializer<?> reader, @Nullable CreatorProperty parameter, boolean isMutable) {
      super(reader);
      this.parameter = parameter;
      this.isMutable = isMutable;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> reader) {
      return new Checked(reader, parameter, isMutable);
    }

    @Override
    public ValueDeserializer<?> createContextual(
        DeserializationContext context, @Nullable BeanProperty property) {
      ValueDeserializer<?> reader = super.createContextual(context, property).getDelegatee();
      return property instanceof CreatorProperty given && given.getType().isPrimitive()
          ? new Checked(reader, given, hasMutableField(context, given))
          : reader;
    }

    @Override
    public Object getAbsentValue(DeserializationContext context) {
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
