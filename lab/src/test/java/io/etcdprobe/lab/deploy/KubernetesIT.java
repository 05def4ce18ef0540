package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.openshift.api.model.monitoring.v1.PodMonitor;
import io.fabric8.openshift.api.model.monitoring.v1.PrometheusRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Nightly
class KubernetesIT {

  /** The etcd pod manifest that kubeadm generates. */
  static final Path ETCD_POD =
      Path.of("src/test/resources/io/etcdprobe/lab/deploy/kubeadm-etcd.yaml");

  private static final Path DIRECTORY = Path.of("../examples/kubernetes");
  private static final Map<String, Class<? extends HasMetadata>> KINDS =
      Map.of(
          "ConfigMap", ConfigMap.class,
          "DaemonSet", DaemonSet.class,
          "Deployment", Deployment.class,
          "Job", Job.class,
          "Pod", Pod.class,
          "PodMonitor", PodMonitor.class,
          "PrometheusRule", PrometheusRule.class,
          "Service", Service.class);

  /**
   * A mapper that fails on any field that is not part of the Kubernetes API. By default, the model
   * classes would ignore such fields.
   */
  private static final ObjectMapper STRICT =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .annotationIntrospector(
              new JacksonAnnotationIntrospector() {
                @Override
                public Boolean hasAnySetter(Annotated annotated) {
                  return false;
                }
              })
          .build();

  @ParameterizedTest
  @ValueSource(strings = {"", Helm.PASSWORD, Helm.NONROOT})
  void manifestsUseOnlyFieldsThatKubernetesKnows(String values) throws Exception {
    List<HasMetadata> objects = built(values);

    assertThat(objects)
        .extracting(HasMetadata::getKind)
        .containsExactlyInAnyOrder("DaemonSet", "Pod", "PodMonitor", "PrometheusRule");
    assertThat(objects)
        .allSatisfy(
            object -> assertThat(object.getMetadata().getNamespace()).isEqualTo("kube-system"));
  }

  @Test
  void manifestParserRejectsMisspelledField() throws IOException {
    String pod =
        Files.readString(DIRECTORY.resolve("static-pod/etcd-probe.yaml"))
            .replace("runAsUser", "runAsUsr");

    assertThatThrownBy(() -> objects(pod)).hasMessageContaining("runAsUsr");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", Helm.PASSWORD, Helm.NONROOT, Helm.CUSTOM, "protection.mode=on"})
  void volumesLabelsAndPortsReferToExistingDefinitions(String values) throws Exception {
    List<HasMetadata> objects = built(values);
    DaemonSet daemonSet = the(DaemonSet.class, objects);
    PodSpec pod = daemonSet.getSpec().getTemplate().getSpec();
    Map<String, String> labels = daemonSet.getSpec().getTemplate().getMetadata().getLabels();
    PodMonitor monitor = the(PodMonitor.class, objects);

    checkReferences(pod);
    assertThat(labels).containsAllEntriesOf(daemonSet.getSpec().getSelector().getMatchLabels());
    assertThat(labels).containsAllEntriesOf(monitor.getSpec().getSelector().getMatchLabels());
    assertThat(the(pod).getPorts())
        .extracting(ContainerPort::getName)
        .contains(monitor.getSpec().getPodMetricsEndpoints().getFirst().getPort());
  }

  @Test
  void alertsReadTheLogsInTheNamespaceOfTheRelease() throws Exception {
    Tool.Result rules =
        Helm.template(
            "prometheusRule.enabled=true",
            "--api-versions=monitoring.coreos.com/v1/PrometheusRule",
            "--namespace=probes");

    assertThat(rules.output()).contains("kubectl logs -n probes ");
  }

  @Test
  void alertsLinkWithTlsIfTheListenerUsesIt() throws Exception {
    assertThat(Helm.render("prometheusRule.enabled=true,listener.secretName=probe"))
        .contains("status_url: https://")
        .doesNotContain("_url: http://");
  }

  @Test
  void rulesSelectTheJobAndTheNamespaceOfThePodMonitor() throws Exception {
    Map<String, JsonNode> objects = new HashMap<>();
    Yaml.documents(Helm.render(Helm.OPERATOR))
        .forEach(object -> objects.put(object.path("kind").asText(), object));
    JsonNode endpoint = objects.get("PodMonitor").at("/spec/podMetricsEndpoints/0");
    Map<String, String> labels = new HashMap<>();
    endpoint
        .path("relabelings")
        .forEach(each ->
            labels.put(each.path("targetLabel").asText(), each.path("replacement").asText()));
    String ours =
        "{job=\"%s\", namespace=\"%s\"".formatted(labels.get("job"), labels.get("namespace"));

    assertThat(endpoint.path("honorLabels").asBoolean()).isFalse();
    assertThat(Rules.selectors(objects.get("PrometheusRule").at("/spec/groups")))
        .isNotEmpty()
        .allSatisfy(selector -> assertThat(selector).contains(ours));
  }

  @Test
  void podMonitorForStatefulSetGivesOnlyTheSidecarOurJob() throws Exception {
    Path examples = DIRECTORY.resolve("statefulset");
    PodMonitor monitor =
        (PodMonitor) objects(Files.readString(examples.resolve("podmonitor.yaml"))).getFirst();
    JsonNode sidecar =
        Yaml.read(examples.resolve("sidecar.yaml")).at("/spec/template/spec/containers/1");
    var endpoint = monitor.getSpec().getPodMetricsEndpoints().getFirst();

    assertThat(endpoint.getPort()).isEqualTo(sidecar.at("/ports/0/name").asText());
    assertThat(endpoint.getRelabelings().getFirst().getRegex())
        .isEqualTo(sidecar.path("name").asText());
    assertThat("job=\"" + endpoint.getRelabelings().getLast().getReplacement() + "\"")
        .isEqualTo(Rules.JOB);
  }

  @Test
  void turningOnTheTestNotificationOnlyAddsItsRules() throws Exception {
    List<JsonNode> before = Yaml.documents(Helm.render(Helm.OPERATOR));
    List<JsonNode> changed =
        Yaml.documents(Helm.render(Helm.OPERATOR + ",prometheusRule.test=true")).stream()
            .filter(object -> !before.contains(object))
            .toList();

    assertThat(changed).hasSize(1);
    JsonNode groups = changed.getFirst().at("/spec/groups");
    assertThat(groups.findValuesAsText("alert"))
        .contains("EtcdUnavailable", "EtcdTestPage", "EtcdTestTicket");
    assertThat(Rules.selectors(groups))
        .allSatisfy(selector -> assertThat(selector).contains("namespace=\"kube-system\""));
  }

  @Test
  void ourJobInAnotherNamespaceFiresNoAlert(@TempDir Path directory) throws Exception {
    for (JsonNode object : Yaml.documents(Helm.render(Helm.OPERATOR))) {
      if (object.path("kind").asText().equals("PrometheusRule")) {
        Files.writeString(directory.resolve("rules.yml"), object.path("spec").toString());
      }
    }
    Path tests =
        Files.writeString(
            directory.resolve("tests.yml"),
            """
            rule_files: [rules.yml]
            tests:
              - interval: 1m
                input_series:
                  - {series: 'PROBLEM, namespace="kube-system", member="m1"}', values: 9x2}
                  - {series: 'PROBLEM, namespace="other", member="m2"}', values: 9x2}
                  - {series: 'etcd_probe_status{JOB, namespace="other"}', values: 1x2}
                promql_expr_test:
                  - expr: count by (alertname, namespace) (ALERTS)
                    eval_time: 2m
                    exp_samples:
                      - {labels: '{alertname="EtcdWritesRefused", namespace="kube-system"}', value: 1}
                      - {labels: '{alertname="EtcdProbeAbsent", namespace="kube-system"}', value: 1}
            """
                .replace(
                    "PROBLEM",
                    "etcd_probe_problem_duration_seconds{JOB, cluster_id=\"a\","
                        + " kind=\"writes-refused\"")
                .replace("JOB", Rules.JOB));

    Tool.Result result = Rules.test(PrometheusRelease.all().getFirst(), tests, directory);

    assertThat(result.status()).as(result.output()).isZero();
  }

  @Test
  void chartAddsOnlyItsNamespaceToAlertRulesAndNothingToDashboard() throws Exception {
    Map<String, JsonNode> objects = new HashMap<>();
    Yaml.documents(Helm.render("prometheusRule.enabled=true,dashboard.enabled=true"))
        .forEach(object -> objects.put(object.path("kind").asText(), object));

    String groups = objects.get("PrometheusRule").at("/spec/groups").toString();
    assertThat(STRICT.readTree(groups.replace(", namespace=\\\"kube-system\\\"", "")))
        .isEqualTo(Yaml.read(Rules.ALERTS).path("groups"));
    assertThat(objects.get("ConfigMap").at("/data/etcd-probe.json").asText())
        .isEqualTo(Files.readString(Path.of("../examples/grafana/etcd-probe.json")).strip() + "\n");
  }

  @Test
  void addsHostPidAndCapabilitiesOnlyWhenAttributionOptionIsEnabled() throws Exception {
    PodSpec pod = daemon("attribution.enabled=true");

    assertThat(daemon("").getHostPID()).isNull();
    assertThat(pod.getHostPID()).isTrue();
    assertThat(the(pod).getSecurityContext().getCapabilities().getAdd())
        .containsExactly("SYS_PTRACE", "DAC_READ_SEARCH");
    checkReferences(pod);
  }

  @Test
  void runsOnControlPlaneNodesWithMinimalPrivileges() throws Exception {
    PodSpec pod = daemon("");

    NodeSelector nodes =
        pod.getAffinity().getNodeAffinity().getRequiredDuringSchedulingIgnoredDuringExecution();
    // Check only that the label exists, because its value differs between distributions.
    assertThat(nodes.getNodeSelectorTerms().getFirst().getMatchExpressions())
        .extracting(NodeSelectorRequirement::getKey, NodeSelectorRequirement::getOperator)
        .containsExactly(tuple("node-role.kubernetes.io/control-plane", "Exists"));
    checkToleratesEveryTaint(pod);
    checkConfined(pod);
  }

  @ParameterizedTest
  @CsvSource({
    "protection.mode=on, /var/lib/etcd-probe",
    "'protection.mode=on,stateDir=/data/etcd-probe', /data/etcd-probe",
    "'protection.mode=on,etcd.probeDir=/var/lib/etcd-probe', /var/lib/etcd-probe"
  })
  void keepsHistoryAndProtectionLimitsOnNode(String values, String directory) throws Exception {
    PodSpec pod = daemon(values);

    assertThat(the(pod).getArgs())
        .contains("--history=" + directory + "/history", "--state-dir=" + directory);
    assertThat(the(pod).getVolumeMounts())
        .extracting(VolumeMount::getMountPath)
        .containsOnlyOnce(directory);
    assertThat(hostPaths(pod)).contains(directory);
    checkReferences(pod);
  }

  @Test
  void keepsNothingOnNodeWithoutStateDir() throws Exception {
    PodSpec pod = daemon("stateDir=,protection.mode=on");

    assertThat(the(pod).getArgs()).contains("--history=off");
    assertThat(hostPaths(pod)).noneMatch(path -> path.contains("etcd-probe"));
    checkReferences(pod);
  }

  @Test
  void runsWithoutRootWhenConfigured() throws Exception {
    PodSpec pod = daemon(Helm.NONROOT);

    assertThat(pod.getSecurityContext().getRunAsNonRoot()).isTrue();
    assertThat(pod.getSecurityContext().getRunAsUser()).isEqualTo(65532);
    assertThat(hostPaths(pod))
        .containsExactlyInAnyOrder(
            "/var/lib/etcd/etcd-probe",
            "/var/lib/etcd-probe",
            "/sys/fs/cgroup",
            "/var/log/containers");
    checkConfined(pod);
  }

  @ParameterizedTest
  @ValueSource(strings = {"k3s", "rke2"})
  void runsAlongsideEtcdOfK3sAndRke2(String distribution) throws Exception {
    PodSpec pod = daemon("distribution=" + distribution);
    String server = "/var/lib/rancher/" + distribution + "/server";

    checkReferences(pod);
    assertThat(
            pod.getAffinity()
                .getNodeAffinity()
                .getRequiredDuringSchedulingIgnoredDuringExecution()
                .getNodeSelectorTerms())
        .flatExtracting(term -> term.getMatchExpressions())
        .extracting(NodeSelectorRequirement::getKey)
        .containsExactly("node-role.kubernetes.io/etcd");
    checkToleratesEveryTaint(pod);
    assertThat(hostPaths(pod))
        .containsExactlyInAnyOrder(
            "/sys/fs/cgroup",
            "/var/log/containers",
            "/var/lib/etcd-probe",
            server + "/db/etcd",
            server + "/tls/etcd/server-ca.crt",
            server + "/tls/etcd/client.crt",
            server + "/tls/etcd/client.key");
    assertThat(the(pod).getArgs())
        .contains("--election-timeout=5s", "--metrics-endpoints=http://:2381");
  }

  @Test
  void scrapesWithTlsAndBasicAuthWhenConfigured() throws Exception {
    List<HasMetadata> objects = built(Helm.PASSWORD);
    Container container = the(the(DaemonSet.class, objects).getSpec().getTemplate().getSpec());

    assertThat(
            List.of(
                container.getLivenessProbe(),
                container.getReadinessProbe(),
                container.getStartupProbe()))
        .allSatisfy(probe -> assertThat(probe.getHttpGet()).isNull());
    assertThat(the(PodMonitor.class, objects).getSpec().getPodMetricsEndpoints().getFirst())
        .satisfies(endpoint -> assertThat(endpoint.getScheme()).isEqualTo("https"))
        .satisfies(endpoint -> assertThat(endpoint.getBasicAuth()).isNotNull());
  }

  @Test
  void staticPodHasSameArgumentsAsDaemonSet() throws Exception {
    Pod pod =
        (Pod) objects(Files.readString(DIRECTORY.resolve("static-pod/etcd-probe.yaml"))).getFirst();

    checkReferences(pod.getSpec());
    checkConfined(pod.getSpec());
    assertThat(the(pod.getSpec()).getArgs()).isEqualTo(the(daemon("")).getArgs());
    assertThat(the(pod.getSpec()).getPorts())
        .as("the kubelet would reject the pod while the DaemonSet's pod has the port")
        .isEmpty();
  }

  @Test
  void patchAddsSidecarToKubeadmEtcdPod() throws Exception {
    PodSpec pod = ((Pod) objects(etcdWithSidecar()).getFirst()).getSpec();

    assertThat(pod.getContainers())
        .extracting(Container::getName)
        .as("kubeadm assumes that the first container is etcd")
        .containsExactly("etcd", "etcd-probe");
    assertThat(pod.getVolumes())
        .extracting(Volume::getName)
        .contains("etcd-data", "etcd-certs", "probe-dir");
    assertThat(pod.getInitContainers())
        .as("init containers could keep etcd from starting")
        .isEmpty();
    assertThat(pod.getVolumes())
        .filteredOn(volume -> volume.getName().equals("probe-state"))
        .as("the kubelet starts no container if the check of a volume's type fails")
        .singleElement()
        .satisfies(volume -> assertThat(volume.getHostPath().getType()).isNull());
    assertThat(the(pod).getReadinessProbe()).isNull();
    checkReferences(pod);
    checkConfined(pod);
  }

  @Test
  void preflightJobFindsListenerPodsOnHostAndPodNetworks() throws Exception {
    List<HasMetadata> listen =
        objects(Files.readString(DIRECTORY.resolve("preflight/listen.yaml")));
    Job run = (Job) objects(Files.readString(DIRECTORY.resolve("preflight/run.yaml"))).getFirst();
    PodSpec job = run.getSpec().getTemplate().getSpec();
    List<PodSpec> pods = new ArrayList<>(List.of(job));
    List<String> names = new ArrayList<>();
    for (HasMetadata object : listen) {
      if (object instanceof DaemonSet listeners) {
        pods.add(listeners.getSpec().getTemplate().getSpec());
        Map<String, String> labels = listeners.getSpec().getTemplate().getMetadata().getLabels();
        assertThat(labels).containsAllEntriesOf(listeners.getSpec().getSelector().getMatchLabels());
        Service found =
            listen.stream()
                .filter(Service.class::isInstance)
                .map(Service.class::cast)
                .filter(service ->
                    labels.entrySet().containsAll(service.getSpec().getSelector().entrySet()))
                .findFirst()
                .orElseThrow();
        names.add("dns+" + found.getMetadata().getName());
        assertThat(found.getSpec().getClusterIP()).as("headless").isEqualTo("None");
        assertThat(the(listeners.getSpec().getTemplate().getSpec()).getArgs())
            .contains("--listen=:12380");
      }
    }

    assertThat(pods).hasSize(3);
    assertThat(pods.get(1).getHostNetwork()).isTrue();
    assertThat(pods.get(2).getHostNetwork()).isNull();
    assertThat(the(job).getArgs())
        .contains(
            "--members=host=" + names.get(0), "--members=pod=" + names.get(1), "--ports=12380");
    assertThat(pods)
        .allSatisfy(pod -> {
          assertThat(pod.getSecurityContext().getRunAsNonRoot()).isTrue();
          assertThat(the(pod).getSecurityContext().getReadOnlyRootFilesystem()).isTrue();
          assertThat(the(pod).getSecurityContext().getAllowPrivilegeEscalation()).isFalse();
          assertThat(the(pod).getArgs()).contains("--token-file=/etc/etcd-probe/token");
          assertThat(pod.getVolumes())
              .extracting(Volume::getName)
              .containsExactlyInAnyOrderElementsOf(
                  the(pod).getVolumeMounts().stream().map(VolumeMount::getName).toList());
          assertThat(pod.getVolumes().getFirst().getSecret().getSecretName())
              .isEqualTo("etcd-probe-preflight");
        });
  }

  @Test
  void canStopJobRunsOnNodeOfMemberBeingStopped() throws Exception {
    Job job =
        (Job) objects(Files.readString(Path.of("../examples/rolling-restart/job.yaml"))).getFirst();
    PodSpec pod = job.getSpec().getTemplate().getSpec();

    assertThat(the(pod).getVolumeMounts())
        .extracting(VolumeMount::getName)
        .containsExactlyInAnyOrderElementsOf(
            pod.getVolumes().stream().map(Volume::getName).toList());
    assertThat(pod.getHostNetwork()).isTrue();
    assertThat(the(pod).getArgs()).contains("can-stop", "--holder=" + pod.getNodeName());
  }

  @Test
  void nodeProblemDetectorPodGetsCheckConfigAndSidecarAddress() throws Exception {
    Map<String, JsonNode> objects = new HashMap<>();
    Yaml.documents(kustomized("../examples/node-problem-detector"))
        .forEach(object -> objects.put(object.path("kind").asText(), object));
    ConfigMap configuration = STRICT.treeToValue(objects.get("ConfigMap"), ConfigMap.class);
    DaemonSet detectors = STRICT.treeToValue(objects.get("DaemonSet"), DaemonSet.class);
    PodSpec pod = detectors.getSpec().getTemplate().getSpec();
    Container container = pod.getContainers().getFirst();
    JsonNode account = objects.get("ServiceAccount").path("metadata");
    JsonNode subject = objects.get("ClusterRoleBinding").path("subjects").path(0);

    assertThat(configuration.getData()).containsOnlyKeys("etcd-probe.json");
    assertThat(pod.getVolumes().getFirst().getConfigMap().getName())
        .isEqualTo(configuration.getMetadata().getName());
    assertThat(container.getCommand())
        .contains(
            "--config.custom-plugin-monitor="
                + container.getVolumeMounts().getFirst().getMountPath()
                + "/etcd-probe.json");
    assertThat(container.getEnv())
        .anyMatch(variable -> variable.getName().equals("HOST_IP"))
        .anyMatch(variable -> variable.getName().equals("NODE_NAME"));
    assertThat(pod.getServiceAccountName()).isEqualTo(account.path("name").asText());
    assertThat(subject.path("name")).isEqualTo(account.path("name"));
    assertThat(subject.path("namespace")).isEqualTo(account.path("namespace"));
  }

  /** Returns the etcd pod manifest as it looks after {@code kubeadm --patches}. */
  static String etcdWithSidecar() throws Exception {
    Require.programs("kubectl");
    Tool.Result patched =
        Tool.run(
            "kubectl",
            "patch",
            "--local",
            "--filename=" + ETCD_POD,
            "--type=strategic",
            "--patch-file=" + DIRECTORY.resolve("kubeadm-patches/etcd+strategic.yaml"),
            "--output=yaml");
    assertThat(patched.status()).as(patched.output()).isZero();
    return patched.output();
  }

  private static List<HasMetadata> built(String values) throws Exception {
    return objects(Helm.render(values.isEmpty() ? Helm.OPERATOR : Helm.OPERATOR + "," + values));
  }

  private static PodSpec daemon(String values) throws Exception {
    return the(DaemonSet.class, built(values)).getSpec().getTemplate().getSpec();
  }

  private static List<String> hostPaths(PodSpec pod) {
    return pod.getVolumes().stream()
        .filter(volume -> volume.getHostPath() != null)
        .map(volume -> volume.getHostPath().getPath())
        .toList();
  }

  private static String kustomized(String directory) throws Exception {
    Require.programs("kubectl");
    Require.that(
        Tool.run("kubectl", "version", "--client").output().contains("Kustomize Version: v5"),
        "kubectl 1.27 or later");
    Tool.Result result = Tool.run("kubectl", "kustomize", directory);
    assertThat(result.status()).as(result.output()).isZero();
    return result.output();
  }

  private static List<HasMetadata> objects(String text) throws IOException {
    List<HasMetadata> objects = new ArrayList<>();
    for (JsonNode document : Yaml.documents(text)) {
      Class<? extends HasMetadata> kind = KINDS.get(document.path("kind").asText());
      assertThat(kind).as(document.path("kind").asText()).isNotNull();
      objects.add(STRICT.treeToValue(document, kind));
    }
    return objects;
  }

  private static <T> T the(Class<T> kind, List<HasMetadata> objects) {
    return objects.stream().filter(kind::isInstance).map(kind::cast).findFirst().orElseThrow();
  }

  /** Returns the etcd-probe container of a pod. */
  private static Container the(PodSpec pod) {
    return pod.getContainers().stream()
        .filter(container -> container.getName().equals("etcd-probe"))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Checks that the pod tolerates every taint. The tolerations that Kubernetes adds to DaemonSet
   * pods are not enough. They keep an existing pod on a NotReady node, but do not let a new pod
   * start there.
   */
  private static void checkToleratesEveryTaint(PodSpec pod) {
    assertThat(pod.getTolerations())
        .extracting(Toleration::getKey, Toleration::getOperator, Toleration::getEffect)
        .containsExactly(tuple(null, "Exists", null));
  }

  private static void checkReferences(PodSpec pod) {
    Container container = the(pod);
    assertThat(pod.getVolumes())
        .extracting(Volume::getName)
        .doesNotHaveDuplicates()
        .containsAll(container.getVolumeMounts().stream().map(VolumeMount::getName).toList());
    List<Probe> probes = new ArrayList<>();
    probes.add(container.getStartupProbe());
    probes.add(container.getLivenessProbe());
    if (container.getReadinessProbe() != null) {
      probes.add(container.getReadinessProbe());
    }
    assertThat(probes)
        .allSatisfy(probe ->
            assertThat(container.getArgs()).contains("--listen=:" + port(probe).getIntVal()));
    checkFiles(container);
  }

  private static IntOrString port(Probe probe) {
    return probe.getHttpGet() != null
        ? probe.getHttpGet().getPort()
        : probe.getTcpSocket().getPort();
  }

  /** Checks that every file named in an option is under a mounted path. */
  private static void checkFiles(Container container) {
    List<String> mounted =
        container.getVolumeMounts().stream().map(VolumeMount::getMountPath).toList();
    for (String option : container.getArgs()) {
      if (option.contains("=/")) {
        assertThat(mounted).as(option).anyMatch(path -> option.contains("=" + path));
      }
    }
  }

  private static void checkConfined(PodSpec pod) {
    Container container = the(pod);
    assertThat(container.getSecurityContext().getReadOnlyRootFilesystem()).isTrue();
    assertThat(container.getSecurityContext().getAllowPrivilegeEscalation()).isFalse();
    assertThat(container.getSecurityContext().getCapabilities().getDrop()).containsExactly("ALL");
    assertThat(container.getSecurityContext().getCapabilities().getAdd()).isEmpty();
    assertThat(container.getResources().getLimits()).containsOnlyKeys("memory");
    List<String> ours = container.getVolumeMounts().stream().map(VolumeMount::getName).toList();
    for (Volume volume : pod.getVolumes()) {
      if (volume.getHostPath() != null && ours.contains(volume.getName())) {
        assertThat(volume.getHostPath().getPath())
            .isIn(
                "/sys/fs/cgroup",
                "/var/log/containers",
                "/etc/kubernetes/pki/etcd/ca.crt",
                "/etc/kubernetes/pki/etcd/healthcheck-client.crt",
                "/etc/kubernetes/pki/etcd/healthcheck-client.key",
                "/var/lib/etcd",
                "/var/lib/etcd-probe",
                "/var/lib/etcd/etcd-probe");
        if (volume.getHostPath().getPath().equals("/var/lib/etcd")) {
          assertThat(pod.getContainers())
              .as("only etcd's own pod mounts etcd's data directory")
              .extracting(Container::getName)
              .contains("etcd");
        }
      }
    }
    assertThat(container.getVolumeMounts())
        .filteredOn(mount -> !Boolean.TRUE.equals(mount.getReadOnly()))
        .extracting(VolumeMount::getName)
        .containsExactlyInAnyOrder("probe-dir", "probe-state", "probe-tmp");
  }
}
