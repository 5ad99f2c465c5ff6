package dev.regente.election.spring.internal.config;

import dev.regente.election.kubernetes.KubernetesLeases;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.schedule.SlotStore;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Applies {@code regente.kubernetes=true} to the election and to the slots. Only this class uses the optional add-on.
 */
public record KubernetesSettings(Environment environment) {

    public KubernetesSettings {
        if (!ClassUtils.isPresent(
                "dev.regente.election.kubernetes.KubernetesLeases", getClass().getClassLoader())) {
            throw new SettingException(
                    "regente.kubernetes=true needs the add-on for Kubernetes",
                    "add the dependency dev.regente:election-kubernetes");
        }
    }

    public LeaseStore leases(@Nullable String reachableAt) {
        KubernetesLeases leases = open().startingDuringOutages();
        return reachableAt == null || reachableAt.isBlank() ? leases : leases.reachableAt(reachableAt);
    }

    public SlotStore slots() {
        return open().slots(new NodeSettings(environment).cluster());
    }

    /** A test may set {@code KUBECONFIG} as a property, which hides the variable. */
    private KubernetesLeases open() {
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
