import { t } from '../../i18n/index.ts'

// The texts of the pod diagram, the "What if" page and the footprint dialog.

export const messages = {
  // These texts frame the diagram.
  diagramLabel: () => t`What will run`,
  whatIfLink: () => t`What if…`,
  lineNumber: (line: number) => t`Line ${line}`,
  unknownSetting: (key: string) => t`"${key}" is not a setting`,
  showsLastWorkingFile: () => t`The picture shows the last valid values.`,
  restoreValidFile: () => t`Restore the last valid file`,
  cleanUpCopiedText: () => t`Clean up the copied text`,
  worstPlacementCaption: () => t`The worst placement that your rules allow.`,
  /** `missedGoalText` says how many failures the pods should survive, such as "May stop if a node fails". */
  missedGoalCaption: (missedGoalText: string) =>
    t`${missedGoalText}: this is the worst placement that your rules allow.`,
  footprint: () => t`Footprint`,
  explainFootprint: () => t`Explain these figures`,
  clickNodeHint: () => t`Click a node to fail it.`,
  failZoneHint: () => t`Fail a zone:`,
  failZoneButton: (zone: string) => t`Fail zone ${zone}`,

  // These texts label the grid of nodes and pods. A node whose name is unknown has a number.
  numberedNode: (nodeNumber: string) => t`Node ${nodeNumber}`,
  numberedNodeInZone: (nodeNumber: string, zone: string) => t`Zone ${zone} · node ${nodeNumber}`,
  namedNodeInZone: (nodeName: string, zone: string) => t`${nodeName} · zone ${zone}`,
  nodePrefix: () => t`Node`,
  zoneWithNodeCount: (zone: string, nodeCount: number) =>
    nodeCount === 1 ? t`Zone ${zone} · 1 node` : t`Zone ${zone} · ${nodeCount} nodes`,
  moreNodes: (count: number) => (count === 1 ? t`1 more node` : t`${count} more nodes`),
  pendingColumn: () => t`Pending`,
  externalStoreColumn: () => t`External`,
  nodeButtonLabel: (nodeTitle: string, podList: string) => t`${nodeTitle}: ${podList}. Switch off`,
  nodeEmpty: () => t`empty`,
  nodeDown: () => t`down`,
  nodeDrained: () => t`drained`,
  componentNames: {
    controlPlane: () => t`Control plane`,
    etcd: () => 'etcd',
    coredns: () => 'CoreDNS',
    workloads: () => t`Workloads`,
    database: () => t`Database`,
  },
  podAfterFailure: {
    moves: () => t`moves`,
    stuck: () => t`stuck`,
    pending: () => t`pending`,
    restarts: () => t`restarts`,
    volumeLost: () => t`volume lost`,
  },

  // These texts describe a simulated failure. `failedNames` is a phrase such as `nodes 1 and 2`.
  nodeFailureHeadlines: {
    apiWorks: (failedNames: string) => t`Without ${failedNames}, the API keeps working`,
    apiRecovers: (failedNames: string, seconds: number) =>
      t`Without ${failedNames}, the API recovers within ${seconds} s`,
    apiDown: (failedNames: string) => t`Without ${failedNames}, the API is down`,
    dnsDown: (failedNames: string) => t`Without ${failedNames}, DNS is down`,
    dataLost: (failedNames: string) => t`Without ${failedNames}, all data is lost`,
  },
  noQuorum: (runningMembers: number, totalMembers: number, neededMembers: number) =>
    t`etcd has ${runningMembers} of ${totalMembers} members, and needs ${neededMembers}.`,
  dnsDownToo: () => t`DNS is down too.`,
  podsKeepRunning: () => t`Running pods keep running.`,
  podsDeleted: () => t`Running pods are deleted.`,
  restoreNodeHint: () => t`Click the node to restore it.`,
  oneNode: (name: string) => t`node ${name}`,
  severalNodes: (names: string) => t`nodes ${names}`,
  oneZone: (name: string) => t`zone ${name}`,
  severalZones: (names: string) => t`zones ${names}`,
  joinWithAnd: (firstNames: string, lastName: string) => t`${firstNames} and ${lastName}`,
}

export const whatIfMessages = {
  defaultTitle: () => t`What if something fails?`,
  documentTitle: () => t`What if something fails? - vCluster Wizard`,
  titlesForOneNodeOrZone: {
    apiWorks: (failedName: string) => t`If ${failedName} fails, the API keeps working`,
    apiDown: (failedName: string) => t`If ${failedName} fails, the API stops`,
    dataLost: (failedName: string) => t`If ${failedName} fails, all data is lost`,
  },
  titlesForSeveralNodesOrZones: {
    apiWorks: (failedNames: string) => t`If ${failedNames} fail, the API keeps working`,
    apiDown: (failedNames: string) => t`If ${failedNames} fail, the API stops`,
    dataLost: (failedNames: string) => t`If ${failedNames} fail, all data is lost`,
  },
  titlesForOtherFailure: {
    apiWorks: (failureName: string) => t`${failureName}: the API keeps working`,
    apiDown: (failureName: string) => t`${failureName}: the API stops`,
    dataLost: (failureName: string) => t`${failureName}: all data is lost`,
  },
  worstPlacementIntro: () =>
    t`A simulation of the worst placement that your rules allow. Click one or more nodes to fail them.`,
  probablePlacementIntro: () =>
    t`A simulation of the probable placement. Click one or more nodes to fail them.`,
  close: () => t`Close`,
  checking: () => t`Checking…`,
  cannotSimulateYet: () => t`Failures can be simulated once this is resolved.`,
  findingsLink: () => t`Findings`,

  noSpreadRule: {
    node: () =>
      t`No rule keeps the pods on different nodes. After an upgrade of the nodes, they may run on the same one.`,
    zone: () =>
      t`No rule keeps the pods in different zones. After an upgrade of the nodes, they may run in the same one.`,
  },
  taintedNodesBlockPods: () =>
    t`If the host has tainted nodes, the spread rule counts them as empty, and some pods stay Pending.`,
  podMayLeaveZone: () =>
    t`While the only node of a zone is replaced, its pod may move to another zone, and it stays there.`,
  addSpreadRule: () => t`Add a rule`,
  addSpreadRuleLater: () => t`Add a rule once all pods run again, because it restarts them.`,

  whatStillWorks: () => t`What still works`,
  runningClusters: () => t`Running virtual clusters`,
  recoveryHeading: () => t`What to do if it happens`,
  deadMemberAdvice: () => t`A switch makes the restart and the hang rarer:`,
  recoversByItself: () => t`Nothing. It recovers by itself.`,
  allFailures: () => t`All failures at a glance`,
  whatFails: () => t`What fails`,
  simulationLimits: () =>
    t`Times were measured with Kubernetes 1.36 and its default settings. Not covered: slow disks, network partitions, a second failure during recovery.`,
}

export const footprintMessages = {
  footprint: () => t`Footprint`,
  introduction: () =>
    t`Resources that an idle virtual cluster needs from the host cluster, based on the manifests that Helm would install. Requests reserve capacity on nodes; limits cap the usage.`,
  total: () => t`Total`,
  noLimit: () => t`no limit`,
  limit: (limit: string) => t`limit ${limit}`,
  memory: () => t`Memory`,
  requestsByWorkload: () => t`Requests by workload`,
  workload: () => t`Workload`,
  pods: () => t`Pods`,
  startedByControlPlane: () => t`started by the control plane`,
  containersOfEachPod: (count: number) => t`Containers of each pod (${count})`,
  containersIntroduction: () =>
    t`Containers that run together are added up. Init containers run one at a time before them, and count only if one of them needs more.`,
  containers: () => t`Containers`,
  container: () => t`Container`,
  ephemeral: () => t`Ephemeral`,
  initContainer: () => t`init container`,
  sidecar: () => t`sidecar`,
  notSet: () => t`not set`,
  requestWithoutLimit: (request: string) => t`${request}, no limit`,
  requestToLimit: (request: string, limit: string) => t`${request} to ${limit}`,
  noClaims: () => t`No volumes are claimed.`,
  claims: () => t`Volume claims`,
  claim: () => t`Claim`,
  claimOfWorkload: (claim: string, workload: string) => t`${claim} of ${workload}`,
  size: () => t`Size`,
  storageClass: () => t`Storage class`,
  defaultStorageClass: () => t`host default`,
  nodesAndZones: () => t`Nodes and zones`,
  notCounted: () => t`Not counted`,
}
