package io.etcdprobe.lab.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.lab.cluster.LoopDisk.FileSystem;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A lab cluster with the members m1, m2 and so on, and the proxies between them. A fault may add
 * one more member.
 */
public final class Cluster {

  /** The password of the user root, if the cluster has authentication. */
  public static final String PASSWORD = "lab";

  private static final int DISK_MIB = 600;

  /**
   * The disk space needed, as a multiple of the database size. The disk must hold the database and
   * the WAL. During a defragmentation or snapshot, it also holds a copy of the database.
   */
  private static final int DISK_PER_DATABASE = 4;

  private static final long HEALTHY_WITHIN_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Long enough for a member that is still writing a large database to its disk. */
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /**
   * The configuration of a cluster.
   *
   * @param layout the layout of the members' URLs
   * @param databaseMib the initial size of the database in MiB
   * @param etcd additional etcd arguments for each member
   * @param size the number of members
   */
  public record Plan(
      Layout layout, int databaseMib, List<String> etcd, int size, Set<Feature> features) {

    /** Creates a plan for three members with proxies. */
    public Plan(Layout layout, int databaseMib, List<String> etcd) {
      this(layout, databaseMib, etcd, 3, Set.of(Feature.PROXIES));
    }

    boolean has(Feature feature) {
      return features.contains(feature);
    }
  }

  /** An optional part of a cluster. */
  public enum Feature {
    /** Peers connect through proxies, which link faults need. */
    PROXIES,
    /** The {@link #NODES} have kubeadm's ports and their own networks, with a {@link Router}. */
    ROUTER,
    /** Clients must log in. */
    AUTHENTICATION,
    /** Each member gets a {@link NodeView}. */
    NODES
  }

  private final Map<String, Member> members = new ConcurrentSkipListMap<>();
  private final Links links = new Links();
  private final Cleanup cleanup;
  private final Scratch scratch;
  private final Path etcd;
  private final Plan plan;
  private final @Nullable LabCertificates credentials;
  private final Gateway gateway;
  private final @Nullable Router router;

  /**
   * Creates the disks, cgroups and proxies. Call {@link #start} to start the members.
   *
   * @param cleanup closes all resources of the cluster
   * @param etcd the etcd executable
   * @param plan the configuration of the cluster
   */
  public Cluster(Cleanup cleanup, Scratch scratch, Path etcd, Plan plan) throws IOException {
    this.cleanup = cleanup;
    this.scratch = scratch;
    this.etcd = etcd;
    this.plan = plan;
    router = plan.has(Feature.ROUTER) ? cleanup.own(new Router(links)) : null;
    // With authentication, etcd's JSON gateway rejects a certificate that has a common name.
    credentials =
        plan.layout().secured()
            ? new LabCertificates(
                scratch.directory(),
                !plan.has(Feature.AUTHENTICATION),
                router == null ? Layout.NODES : router.addresses())
            : null;
    gateway = cleanup.own(new Gateway(credentials));
    for (int i = 1; i <= plan.size(); i++) {
      make(i);
    }
    cleanup.own(() -> members().forEach(member -> links.set(member.name(), Link.CLEAN)));
  }

  private Member make(int index) throws IOException {
    String name = "m" + index;
    FileSystem fileSystem = index % 2 == 0 ? FileSystem.XFS : FileSystem.EXT4;
    int mib = DISK_MIB + DISK_PER_DATABASE * plan.databaseMib();
    LoopDisk disk = cleanup.own(new LoopDisk(scratch.directory(), name, fileSystem, mib));
    Group group = cleanup.own(new Group(scratch.name(), name));
    int peer = FreePorts.one();
    InetAddress host = InetAddress.getByName(plan.layout() == Layout.IPV6 ? "::1" : "127.0.0.1");
    InetSocketAddress target = new InetSocketAddress(host, peer);
    int proxy =
        plan.has(Feature.PROXIES)
            ? cleanup.own(new PeerProxy(name, target, links, this::owner)).port()
            : peer;
    Addresses addresses =
        router != null
            ? Layout.onNode(router.address(index))
            : plan.layout()
                .addresses(
                    index,
                    new Layout.Ports(
                        FreePorts.one(), FreePorts.one(), FreePorts.one(), peer, proxy));
    List<String> more = new ArrayList<>(plan.etcd());
    if (credentials != null) {
      more.addAll(credentials.memberArguments());
    }
    if (plan.has(Feature.AUTHENTICATION)) {
      // Unlike a simple token, a JWT stays valid when a member restarts.
      Path key = Files.writeString(scratch.directory().resolve("token.key"), scratch.name());
      more.add("--auth-token=jwt,sign-method=HS256,ttl=24h,priv-key=" + key);
      more.add("--bcrypt-cost=4");
    }
    Member member = new Member(name, etcd, scratch.directory(), disk, group, addresses, more);
    if (plan.has(Feature.NODES)) {
      member.placeOn(
          new NodeView(scratch.directory().resolve(name + "-node"), group, router != null));
    }
    if (router != null) {
      router.connect(index, member.node().pid());
    }
    members.put(name, cleanup.own(member));
    return member;
  }

  private @Nullable String owner(int port) {
    Map<String, Long> pids = new LinkedHashMap<>();
    members().forEach(member -> pids.put(member.name(), member.pid()));
    return SocketOwners.find(port, pids);
  }

  public List<Member> members() {
    return List.copyOf(members.values());
  }

  public Member member(String name) {
    Member found = members.get(name);
    if (found == null) {
      throw new IllegalArgumentException("no member " + name);
    }
    return found;
  }

  /** Sets the state of the links between a member and its peers. */
  public void setLinks(Member member, Link link) throws IOException {
    links.set(member.name(), link);
    if (router != null) {
      router.update();
    }
  }

  /** Returns the router of a cluster with {@link Feature#ROUTER}. */
  public Router router() throws IOException {
    if (router == null) {
      throw new IOException("only nights and the campaign can inject this fault");
    }
    return router;
  }

  public Gateway gateway() {
    return gateway;
  }

  public @Nullable LabCertificates credentials() {
    return credentials;
  }

  /** Returns the URL of each member's JSON gateway. */
  public List<String> gateways() {
    return members().stream().map(member -> member.addresses().pages()).toList();
  }

  /**
   * Returns the endpoints and options for connecting to this cluster. They are passed to the
   * monitoring tool being tested.
   */
  public WatchdogAccess access() {
    List<String> options = new ArrayList<>();
    if (credentials != null) {
      options.addAll(credentials.watchdogOptions());
    }
    List<String> metrics = urls(Addresses::metricsEndpoint);
    if (!metrics.isEmpty()) {
      options.add("--metrics-endpoints");
      options.add(String.join(",", metrics));
    }
    return new WatchdogAccess(urls(Addresses::endpoint), options);
  }

  private List<String> urls(Function<Addresses, String> url) {
    return members().stream()
        .map(member -> url.apply(member.addresses()))
        .filter(known -> !known.isEmpty())
        .toList();
  }

  /** Starts all members, waits until each is healthy, and fills the database. */
  public void start() throws IOException, InterruptedException {
    startMembers();
    ClientLoad.fill(gateway, gateways(), "/fill/", plan.databaseMib());
    if (plan.has(Feature.AUTHENTICATION)) {
      Member first = member("m1");
      String root = "{\"name\":\"root\",\"password\":\"" + PASSWORD + "\"}";
      post(first, "/v3/auth/user/add", root);
      post(first, "/v3/auth/role/add", "{\"name\":\"root\"}");
      post(first, "/v3/auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
      post(first, "/v3/auth/enable", "{}");
      gateway.logIn(post(first, "/v3/auth/authenticate", root).path("token").asText());
    }
  }

  private void startMembers() throws IOException, InterruptedException {
    for (Member member : members()) {
      member.start(peers(), "new");
    }
    long deadline = System.nanoTime() + HEALTHY_WITHIN_NANOS;
    for (Member member : members()) {
      awaitHealthy(member, deadline);
    }
  }

  /** Starts one member with its existing data and waits until it is healthy. */
  public void restart(Member member) throws IOException, InterruptedException {
    member.start(peers(), "existing");
    awaitHealthy(member, System.nanoTime() + HEALTHY_WITHIN_NANOS);
  }

  /**
   * Returns the value of a member's metric, or 0 if the metric is missing.
   *
   * @param name the name of a metric that has no labels
   */
  public double metric(Member member, String name) throws IOException, InterruptedException {
    return metrics(member, TIMEOUT)
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
        .findFirst()
        .orElse(0);
  }

  /** Returns a member's metrics page. */
  public String metrics(Member member, Duration timeout) throws IOException, InterruptedException {
    return gateway.get(member.addresses().pages(), "/metrics", timeout);
  }

  private String peers() {
    return members().stream()
        .map(member -> member.name() + "=" + member.addresses().advertisePeer())
        .collect(Collectors.joining(","));
  }

  private void awaitHealthy(Member member, long deadline) throws IOException, InterruptedException {
    while (!healthy(member)) {
      if (member.pid() < 0 || deadline - System.nanoTime() < 0) {
        throw new IOException(member.name() + " did not start:\n" + member.logTail(5));
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private boolean healthy(Member member) throws InterruptedException {
    try {
      return gateway
          .get(member.addresses().pages(), "/health", Duration.ofSeconds(2))
          .contains("\"true\"");
    } catch (IOException notYet) {
      return false;
    }
  }

  /** Compacts the key history up to the latest revision. */
  public void compact(Member through) throws IOException, InterruptedException {
    JsonNode response =
        gateway.post(
            through.addresses().pages(),
            "/v3/kv/range",
            "{\"key\":\"" + Gateway.base64("/lab") + "\"}",
            TIMEOUT);
    String revision = response.path("header").path("revision").asText();
    gateway.post(
        through.addresses().pages(),
        "/v3/kv/compaction",
        "{\"revision\":\"" + revision + "\",\"physical\":true}",
        Duration.ofMinutes(5));
  }

  /** Adds free space to the database files, until m1's file has about the given size in MiB. */
  public void fragment(int mib) throws IOException, InterruptedException {
    Member first = member("m1");
    double inUse = metric(first, "etcd_mvcc_db_total_size_in_use_in_bytes");
    ClientLoad.fill(gateway, gateways(), "/free/", mib - (int) (inUse / (1 << 20)));
    post(
        first,
        "/v3/kv/deleterange",
        "{\"key\":\"%s\",\"range_end\":\"%s\"}"
            .formatted(Gateway.base64("/free/"), Gateway.base64("/free0")));
    compact(first);
  }

  public void defragment(Member member) throws IOException, InterruptedException {
    gateway.post(
        member.addresses().pages(), "/v3/maintenance/defragment", "{}", Duration.ofMinutes(2));
  }

  /**
   * Returns the command that saves a snapshot of a member's database. It uses the etcdctl in the
   * same directory as etcd.
   */
  public List<String> snapshotCommand(Member member, Path file) {
    List<String> command = new ArrayList<>();
    command.add(etcd.resolveSibling("etcdctl").toString());
    command.add("--endpoints=" + member.addresses().endpoint());
    if (credentials != null) {
      command.addAll(credentials.watchdogOptions());
    }
    command.addAll(List.of("snapshot", "save", file.toString()));
    return command;
  }

  /** Transfers the leadership to a member, as {@code etcdctl move-leader} does. */
  public void moveLeader(Member to) throws IOException, InterruptedException {
    JsonNode target = status(to);
    String id = target.at("/header/member_id").asText();
    String leader = target.path("leader").asText();
    if (id.equals(leader)) {
      return;
    }
    for (Member member : members()) {
      if (status(member).at("/header/member_id").asText().equals(leader)) {
        post(member, "/v3/maintenance/transfer-leadership", "{\"targetID\":\"" + id + "\"}");
        return;
      }
    }
    throw new IOException("no leader that could hand over to " + to.name());
  }

  /** Returns the Raft term that a member is in. */
  public long raftTerm(Member member) throws IOException, InterruptedException {
    return status(member).path("raftTerm").asLong();
  }

  private JsonNode status(Member member) throws IOException, InterruptedException {
    return post(member, "/v3/maintenance/status", "{}");
  }

  private JsonNode post(Member member, String path, String body)
      throws IOException, InterruptedException {
    return gateway.post(member.addresses().pages(), path, body, TIMEOUT);
  }

  /**
   * If any alarm is active, deletes the lab's keys, reclaims their space and disarms all alarms.
   */
  public void clearAlarms() throws IOException, InterruptedException {
    Member first = members().getFirst();
    JsonNode alarms = post(first, "/v3/maintenance/alarm", "{}").path("alarms");
    if (alarms.isEmpty()) {
      return;
    }
    post(
        first,
        "/v3/kv/deleterange",
        "{\"key\":\"%s\",\"range_end\":\"%s\"}"
            .formatted(Gateway.base64("/lab/"), Gateway.base64("/lab0")));
    compact(first);
    for (Member member : members()) {
      defragment(member);
    }
    for (JsonNode alarm : post(first, "/v3/maintenance/alarm", "{}").path("alarms")) {
      post(
          first,
          "/v3/maintenance/alarm",
          "{\"action\":\"DEACTIVATE\",\"memberID\":%s,\"alarm\":%s}"
              .formatted(alarm.path("memberID"), alarm.path("alarm")));
    }
  }

  /** Saves a snapshot of a member for {@link #restore}. */
  public void backUp(Member member) throws IOException {
    Shell.run(snapshotCommand(member, backup()).toArray(String[]::new));
  }

  /**
   * Kills all members and restores them from the last backup. The restore runs without {@code
   * --bump-revision}, so the revision goes back to that of the backup.
   */
  public void restore() throws IOException, InterruptedException {
    Path etcdutl = etcd.resolveSibling("etcdutl");
    Path tool = Files.isExecutable(etcdutl) ? etcdutl : etcd.resolveSibling("etcdctl");
    members().forEach(Member::kill);
    for (Member member : members()) {
      member.wipe();
      Shell.run(
          tool.toString(),
          "snapshot",
          "restore",
          backup().toString(),
          "--name=" + member.name(),
          "--data-dir=" + member.data(),
          "--initial-cluster=" + peers(),
          "--initial-cluster-token=lab",
          "--initial-advertise-peer-urls=" + member.addresses().advertisePeer());
    }
    startMembers();
  }

  private Path backup() {
    return scratch.directory().resolve("backup.db");
  }

  /** Removes a member from the cluster, deletes its data, and adds it again as a new member. */
  public void replace(Member member) throws IOException, InterruptedException {
    List<Member> others = new ArrayList<>(members());
    others.remove(member);
    JsonNode status = status(member);
    if (status.path("leader").equals(status.at("/header/member_id"))) {
      // A change that is sent to a leader that has just been removed is lost, and never times out.
      moveLeader(others.getFirst());
    }
    String through = others.getFirst().addresses().pages();
    JsonNode list = gateway.post(through, "/v3/cluster/member/list", "{}", TIMEOUT);
    String id = "";
    for (JsonNode each : list.path("members")) {
      if (each.path("name").asText().equals(member.name())) {
        id = each.path("ID").asText();
      }
    }
    remove(through, id);
    member.stop();
    member.wipe();
    add(through, member.addresses().advertisePeer(), false);
    restart(member);
  }

  /** Stops a member and restarts it with another etcd build and its existing data. */
  public void upgrade(Member member, Path other) throws IOException, InterruptedException {
    member.stop();
    member.upgrade(other);
    restart(member);
  }

  /** Adds a learner and starts it. */
  public Newcomer addLearner(Member through) throws IOException, InterruptedException {
    Member learner = make(plan.size() + 1);
    String gate = through.addresses().pages();
    String id = add(gate, learner.addresses().advertisePeer(), true);
    restart(learner);
    return new Newcomer(gate, id, learner);
  }

  /** Adds a member to the cluster but never starts it. */
  public Newcomer addUnstartedMember(Member through) throws IOException, InterruptedException {
    String gate = through.addresses().pages();
    String scheme = plan.layout().secured() ? "https" : "http";
    String host = plan.layout() == Layout.IPV6 ? "[::1]" : "127.0.0.1";
    return new Newcomer(gate, add(gate, Addresses.url(scheme, host, FreePorts.one()), false), null);
  }

  /** Promotes the learner to a voting member. */
  public void promote(Member through) throws IOException, InterruptedException {
    String gate = through.addresses().pages();
    JsonNode list = gateway.post(gate, "/v3/cluster/member/list", "{}", TIMEOUT);
    for (JsonNode each : list.path("members")) {
      if (each.path("isLearner").asBoolean()) {
        gateway.post(
            gate,
            "/v3/cluster/member/promote",
            "{\"ID\":\"" + each.path("ID").asText() + "\"}",
            TIMEOUT);
        return;
      }
    }
    throw new IOException("no learner to promote");
  }

  /** A member that a scenario added to the running cluster. */
  public final class Newcomer {
    private final String through;
    private final String id;
    private final @Nullable Member member;

    private Newcomer(String through, String id, @Nullable Member member) {
      this.through = through;
      this.id = id;
      this.member = member;
    }

    /** Removes this member from the cluster and stops it. */
    public void leave() throws IOException, InterruptedException {
      remove(through, id);
      if (member != null) {
        member.stop();
        members.remove(member.name());
      }
    }
  }

  private String add(String through, String peerUrl, boolean learner)
      throws IOException, InterruptedException {
    JsonNode added =
        gateway.post(
            through,
            "/v3/cluster/member/add",
            "{\"peerURLs\":[\"" + peerUrl + "\"],\"isLearner\":" + learner + "}",
            TIMEOUT);
    return added.path("member").path("ID").asText();
  }

  private void remove(String through, String id) throws IOException, InterruptedException {
    gateway.post(through, "/v3/cluster/member/remove", "{\"ID\":\"" + id + "\"}", TIMEOUT);
  }
}
