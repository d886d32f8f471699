import { hostlessLogCommandMarker } from '../commands.ts'
import type { Symptom } from '../symptom.ts'

// The known messages that appear when the vCluster CLI fails with the Docker driver.

/**
 * Source: vcluster pkg/cli/create_docker.go; vcluster-docs 0.37, docker-container/air-gapped.mdx.
 * @checked 2026-12-25
 */
export const dockerSymptoms: readonly Symptom[] = [
  {
    id: 'docker-cannot-download',
    rankedAs: 'startup-failure',
    onlyFromSources: ['cli', 'unknown'],
    onlyInDeploymentMode: 'docker',
    patterns: [/failed to start vCluster standalone: exit status 6/],
    meaning: 'The container of the Docker driver cannot download vCluster.',
    causes: [
      {
        title: 'The container has no access to GitHub, or lacks your proxy',
        suspectSettingPaths: ['experimental.docker.env'],
        checkCommand: 'docker ps',
        outputIfConfirmed: 'The container of the virtual cluster runs.',
        steps: [
          {
            text: 'Set HTTPS_PROXY and NO_PROXY in experimental.docker.env, or allow access to GitHub.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  {
    id: 'docker-cluster-exists',
    rankedAs: 'rejected-input',
    onlyInDeploymentMode: 'docker',
    patterns: [/vCluster \S+ already exists, use --upgrade to upgrade it/],
    meaning: 'A virtual cluster with this name exists, and "create" does not change existing ones.',
    causes: [
      {
        title: 'The cluster exists already',
        checkCommand: 'vcluster list --driver=docker',
        outputIfConfirmed: 'The list contains the name.',
        warningText:
          'Do not upgrade without the complete values file: workers that are not in it are deleted, with their volumes.',
        steps: [
          { text: 'To use it, connect.', commands: ['vcluster connect $VC --driver=docker'] },
          { text: 'To change it, edit its values file.', editsValuesFile: true },
        ],
      },
    ],
  },
  {
    id: 'docker-folder-permission',
    rankedAs: 'rejected-input',
    onlyInDeploymentMode: 'docker',
    patterns: [
      /create staging directory: mkdir \S+: permission denied/,
      /\.vcluster\/docker\b\S*: permission denied/,
    ],
    meaning: 'The vcluster CLI cannot write to its own folder.',
    causes: [
      {
        title: 'An earlier command ran as root',
        checkCommand: 'ls -ld $HOME/.vcluster/docker',
        outputIfConfirmed: 'The owner is root.',
        steps: [{ text: 'Make your user the owner again: sudo chown -R "$(id -un)" ~/.vcluster' }],
      },
    ],
  },
  {
    id: 'docker-no-load-balancer',
    // The CLI goes on without load balancers, so any other fault comes first.
    rankedAs: 'optional-part-failure',
    onlyInDeploymentMode: 'docker',
    patterns: [/Load balancer type services are not supported inside the vCluster/],
    meaning: 'The cluster runs, but its Services of type LoadBalancer get no address.',
    causes: [
      {
        title: 'On macOS, load balancers need root',
        supportingPatterns: [/insufficient privileges/],
        checkCommand: 'kubectl get service --all-namespaces',
        steps: [{ text: 'If you need them, create the cluster with sudo, from the same values file.' }],
      },
      {
        title: 'Docker does not allow privileged ports',
        supportingPatterns: [/privileged port mapping/],
        checkCommand: 'kubectl get service --all-namespaces',
        steps: [{ text: 'Allow privileged port mapping in the settings of Docker Desktop.' }],
      },
      {
        title: 'The Docker network is not reachable, and only macOS can forward its ports',
        supportingPatterns: [/docker network is not reachable|only supported on macOS/],
        suspectSettingPaths: ['experimental.docker.ports'],
        checkCommand: 'kubectl get service --all-namespaces',
        steps: [
          {
            text: 'On Linux, use Docker Engine instead of Docker Desktop. Or publish a NodePort in experimental.docker.ports.',
          },
        ],
      },
    ],
  },
  {
    id: 'docker-node-join',
    rankedAs: 'startup-failure',
    onlyInDeploymentMode: 'docker',
    patterns: [/Node couldn't join/, /Could not load kernel module/],
    meaning: 'The virtual cluster in Docker did not get its node.',
    causes: [
      {
        title: 'Kernel modules are missing, or Docker has too little memory',
        // The diagnosis replaces this marker with the command that shows the log of the container.
        checkCommand: hostlessLogCommandMarker,
        outputIfConfirmed: 'The log names a kernel module or a lack of memory.',
        steps: [
          {
            text: 'Load the modules, and give Docker at least 4 GB.',
            commands: ['modprobe --all overlay bridge br_netfilter'],
          },
        ],
      },
    ],
  },
  {
    id: 'docker-version-unknown',
    rankedAs: 'rejected-input',
    onlyInDeploymentMode: 'docker',
    patterns: [/please specify a vCluster version via --chart-version/],
    meaning: 'The CLI does not know which version of vCluster to install.',
    causes: [
      {
        title: 'The CLI was built from source, and has no version',
        checkCommand: 'vcluster version',
        steps: [{ text: 'Add --chart-version with 0.31 or later, or install a released CLI.' }],
      },
    ],
  },
]
