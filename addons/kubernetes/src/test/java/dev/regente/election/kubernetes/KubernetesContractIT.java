package dev.regente.election.kubernetes;

import dev.regente.election.lease.LeaseStore;
import dev.regente.kit.LeaseStoreContract;

/** The contract of all lease stores, against a real API server. */
class KubernetesContractIT extends LeaseStoreContract {
    @Override
    protected LeaseStore store() throws Exception {
        return TestCluster.store();
    }

    @Override
    protected boolean delete(String clusterName, String election) throws Exception {
        TestCluster.deleteLease(new LeaseNames(clusterName).electionLeaseName(election));
        return true;
    }
}
