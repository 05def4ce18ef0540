package io.etcdprobe.export.server;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses the query parameters of a request. Values with invalid percent-encoding are kept
 * unchanged.
 */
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

  /** Returns all values of a parameter, in request order. */
  List<String> all(String name) {
    return parameters.stream()
        .filter(parameter -> parameter.name.equals(name))
        .map(Parameter::value)
        .toList();
  }

  private static String decoded(String text) {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException noEscape) {
      return text;
    }
  }
}
