package io.etcdprobe.core.common.json;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.time.Duration;

/**
 * Holds the program's one {@link ObjectMapper}. It is created on first use, so a command that
 * handles no JSON does not load it.
 *
 * <p>Reading ignores unknown keys, because a later version may add them. It never converts between
 * strings, numbers and booleans, and it drops all steps (SECURITY.md).
 */
public final class Json {

  private static final ObjectMapper MAPPER =
      builder().addModule(new SimpleModule().setDeserializerModifier(new WithoutSteps())).build();

  private Json() {}

  private static JsonMapper.Builder builder() {
    return JsonMapper.builder()
        .propertyNamingStrategy(new SnakeCaseWithUnits())
        .annotationIntrospector(new NullHandling())
        .addModule(new ScalarModule())
        .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
        .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .withCoercionConfig(
            LogicalType.Textual,
            text ->
                text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                    .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                    .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail));
  }

  /** Creates a mapper that also reads steps. Use it only for JSON that this process has written. */
  public static ObjectMapper withSteps() {
    return builder().build();
  }

  /** Returns the shared mapper. Do not reconfigure it. */
  public static ObjectMapper mapper() {
    return MAPPER;
  }

  /**
   * Returns a reader that adds an offset to every time, for JSON from a machine with another clock.
   */
  public static ObjectReader shifting(Duration offset) {
    return MAPPER.reader().withAttribute(ScalarModule.OFFSET, offset);
  }

  /** Maps {@code longestNanos} and {@code Duration longest} to {@code longest_ns}. */
  private static final class SnakeCaseWithUnits extends PropertyNamingStrategies.SnakeCaseStrategy {

    @Override
    public String nameForField(MapperConfig<?> config, AnnotatedField field, String name) {
      return key(name, field.getRawType());
    }

    @Override
    public String nameForGetterMethod(MapperConfig<?> config, AnnotatedMethod getter, String name) {
      return key(name, getter.getRawType());
    }

    @Override
    public String nameForConstructorParameter(
        MapperConfig<?> config, AnnotatedParameter parameter, String name) {
      return key(name, parameter.getRawType());
    }

    private String key(String name, Class<?> type) {
      String key = translate(name);
      return type == Duration.class ? key + "_ns" : key.replaceFirst("(^|_)nanos$", "$1ns");
    }
  }
}
