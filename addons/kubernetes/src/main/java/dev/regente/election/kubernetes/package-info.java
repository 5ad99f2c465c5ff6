/** Leader election on Kubernetes Leases: start with {@link dev.regente.election.kubernetes.KubernetesLeases}. */
@org.jspecify.annotations.NullMarked
package dev.regente.election.kubernetes;
