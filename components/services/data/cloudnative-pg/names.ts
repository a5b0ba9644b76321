/** The plugin's release; its instance label too. */
export const barmanRelease = (instance: string): string => `${instance}-barman-cloud`;
export const clusterWorkloadName = (cluster: string): string => `cluster-${cluster}`;
export const restoreTestName = (cluster: string): string => `${cluster}-restore-test`;
