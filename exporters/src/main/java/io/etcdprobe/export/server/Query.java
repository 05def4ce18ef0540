package io.etcdprobe.export.server;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The parameters of a request. Invalid encodings stay as they are. */
final class Query {

  private record Parameter(String name, String value) {}

  private final List<Parameter> parameters = new ArrayList<>();

  Query(URI request) {
    String query = request.getRawQuery();
    for (String parameter : query == null ? new String[0] : query.split("&")) {
      int equals = parameter.indexOf('=');
      if (equals >= 0) {
        parameters.add(
            new Parameter(
                decoded(parameter.substring(0, equals)), decoded(parameter.substring(equals + 1))));
      }
    }
  }

  /** The values of a parameter, in their order. */
  List<String> all(String name) {
    return parameters.stream()
        .filter(parameter -> parameter.name.equals(name))
        .map(Parameter::value)
        .toList();
  }

  /** The first value of a parameter; empty if it is not given. */
  String first(String name) {
    List<String> all = all(name);
    return all.isEmpty() ? "" : all.getFirst();
  }

  private static String decoded(String text) {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException noEscape) {
      return text;
    }
  }
}
