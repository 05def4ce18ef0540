package io.etcdprobe.core.common.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.type.CollectionType;
import java.io.IOException;
import java.util.List;

/** Reads every list of steps as empty, so that no input can put a command before the user. */
final class WithoutSteps extends BeanDeserializerModifier {

  private static final long serialVersionUID = 1L;

  @Override
  public JsonDeserializer<?> modifyCollectionDeserializer(
      DeserializationConfig config,
      CollectionType type,
      BeanDescription bean,
      JsonDeserializer<?> usual) {
    return type.getContentType().isTypeOrSubTypeOf(Advice.class) ? new Skipping() : usual;
  }

  private static final class Skipping extends JsonDeserializer<List<Advice>> {
    @Override
    public List<Advice> deserialize(JsonParser in, DeserializationContext context)
        throws IOException {
      in.skipChildren();
      return List.of();
    }

    @Override
    public List<Advice> getEmptyValue(DeserializationContext context) {
      return List.of();
    }
  }
}
