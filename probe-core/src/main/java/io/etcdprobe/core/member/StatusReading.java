package io.etcdprobe.core.member;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member's status (Maintenance.Status). IDs are in lower-case hexadecimal, and "0" means none.
 *
 * @param clusterId the cluster's ID
 * @param memberId the member's ID
 * @param leaderId the ID of the member's leader, "0" if none
 * @param term the term of the last applied entry
 * @param raftIndex the index of the last committed entry
 * @param appliedIndex the index of the last applied entry
 * @param dbBytes the size of the database file in bytes
 * @param dbInUseBytes the bytes in use in the database file; 0 if the etcd version does not report
 *     it
 * @param learner whether the member is a learner, which does not vote
 * @param version the etcd version, for example 3.4.23
 * @param errors the errors that the member reports
 * @param storageVersion the version of the data format, for example 3.6.0; empty if the etcd
 *     version does not report it
 * @param quotaBytes the database quota in bytes; null if there is none or the etcd version does not
 *     report it
 * @param downgradeTo the version that the cluster is being downgraded to; empty if there is no
 *     downgrade
 */
public record StatusReading(
    String clusterId,
    String memberId,
    String leaderId,
    long term,
    long raftIndex,
    long appliedIndex,
    long dbBytes,
    long dbInUseBytes,
    boolean learner,
    String version,
    List<String> errors,
    String storageVersion,
    @Nullable Long quotaBytes,
    String downgradeTo) {

  public StatusReading {
    errors = List.copyOf(errors);
  }
}
