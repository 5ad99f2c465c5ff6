/** Leader election on Kubernetes Leases: start with {@link dev.regente.election.kubernetes.KubernetesLeases}. */
module dev.regente.election.kubernetes {
    requires transitive dev.regente.election;
    requires com.fasterxml.jackson.databind;
    requires org.yaml.snakeyaml;
    requires static org.jspecify;

    exports dev.regente.election.kubernetes;
}
