package dev.regente.election.spring.internal.config;

import dev.regente.election.kubernetes.KubernetesLeases;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.schedule.SlotStore;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Creates the lease store and the store for scheduled runs when {@code regente.kubernetes=true}. This is the only class
 * that uses the optional Kubernetes add-on.
 */
public record KubernetesStoreFactory(Environment environment) {

    public KubernetesStoreFactory {
        if (!ClassUtils.isPresent(
                "dev.regente.election.kubernetes.KubernetesLeases", getClass().getClassLoader())) {
            throw new SettingException(
                    "regente.kubernetes=true needs the add-on for Kubernetes",
                    "add the dependency dev.regente:election-kubernetes");
        }
    }

    public LeaseStore createLeaseStore(@Nullable String reachableAt) {
        KubernetesLeases leases = createLeases().startingDuringOutages();
        return reachableAt == null || reachableAt.isBlank() ? leases : leases.reachableAt(reachableAt);
    }

    public SlotStore createSlotStore() {
        return createLeases().slots(new NodeSettings(environment).clusterName());
    }

    /**
     * Connects to Kubernetes with the pod's service account or a kubeconfig. A test may set {@code KUBECONFIG} as a
     * Spring property, which overrides the environment variable.
     */
    private KubernetesLeases createLeases() {
        String kubeconfig = environment.getProperty("KUBECONFIG");
        try {
            return kubeconfig == null || kubeconfig.equals(System.getenv("KUBECONFIG"))
                    ? KubernetesLeases.fromEnvironment()
                    : KubernetesLeases.fromKubeconfig(Path.of(kubeconfig));
        } catch (IllegalArgumentException e) {
            throw new SettingException(
                    "regente.kubernetes=true, but " + e.getMessage(),
                    "run in a pod with a service account, or set KUBECONFIG");
        }
    }
}
