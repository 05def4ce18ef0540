/**
 * How results appear in JSON: read once from their records, for the documents, their readers, their
 * schemas and the tables of keys. JSON is a tree of maps, lists, texts, numbers, booleans and null
 * here; other modules turn it into bytes.
 */
@NullMarked
package io.etcdprobe.core.common.json;

import org.jspecify.annotations.NullMarked;
