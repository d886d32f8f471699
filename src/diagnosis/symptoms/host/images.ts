import { componentOutsideVcluster, settingIsSet, syncedPodMentionPattern } from '../shared-conditions.ts'
import type { Symptom } from '../symptom.ts'
import { combineAlternatives } from '../../regexp-parts.ts'

// The known messages that appear when a node cannot pull or run an image.

/** Turns `/a/` and `/b/` into `/ab/`. */
function joinPatterns(startPattern: RegExp, endPattern: RegExp): RegExp {
  return new RegExp(startPattern.source + endPattern.source)
}

const maxCharactersBeforeReason = 900
const maxImageNameLength = 200

/** Matches the start of a failed pull, such as `pull image "nginx:1"`, and the text up to its reason. */
const pullFailureStartPattern = new RegExp(
  String.raw`pull(?:ing| and unpack)? image "[^"]+".{0,${maxCharactersBeforeReason}}`,
)

/**
 * Matches an event about a pull, such as `Back-off pulling image "ghcr.io/`, up to some point in the name of
 * the image.
 */
const pulledImageStartPattern = new RegExp(
  String.raw`(?:Failed to pull|Back-off pulling|pull and unpack) image \\?"[^"]{0,${maxImageNameLength}}`,
)

/** Matches the mention of a pod or image of CoreDNS. */
const corednsMentionPattern = combineAlternatives(
  [
    /^ *\S*coredns\S* +0\//, // a row of `kubectl get pods`: `coredns-5d9c  0/1`
    /(?:pods?[ /]"?|^Name: +)\S*coredns/, // `pod/coredns-5d9c`, or the top of `kubectl describe`
    /image "[^"]*coredns/, // `image "coredns/coredns:1.11.3"`
  ],
  'm',
)

/** Matches the host of a registry at the start of an image: `registry.example.com:5000/`. */
const registryHostPattern = /[\w-]+(?:\.[\w-]+)+(?::\d+)?\//

/**
 * Match the message of the kubelet and that of containerd about an image that is not in one of the listed
 * public registries.
 */
const privateRegistryPatterns = [
  joinPatterns(
    /Failed to pull image "(?!ghcr\.io|registry\.k8s\.io|docker\.io|quay\.io|public\.ecr\.aws|mcr\.)/,
    registryHostPattern,
  ),
  joinPatterns(/resolve reference "(?!ghcr\.io|registry\.k8s\.io|docker\.io|quay\.io)/, registryHostPattern),
]

/** Matches an image from another registry than Docker Hub: `image "ghcr.io/`. */
const imageOutsideDockerHubPattern = /image "(?!docker\.io)[\w-]+\.[\w.:-]+\//

/** Matches `failed to authorize: failed to fetch anonymous token: … 401`, also with the status 403. */
const registryDeniesTokenPattern = new RegExp(
  String.raw`failed to authorize: failed to fetch (anonymous|oauth) token.{0,${maxCharactersBeforeReason}}\b40[13]\b`,
)

const fullImageNameStep = {
  text: 'Use the full name of the image, such as docker.io/coredns/coredns:1.14.1.',
}

/**
 * Source: the code of Kubernetes, and the manuals of its providers.
 * @checked 2026-12-23
 */
export const imageSymptoms: readonly Symptom[] = [
  // Source: containerd, core/remotes/docker.
  {
    id: 'image-login',
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [
      joinPatterns(
        pullFailureStartPattern,
        /(401 Unauthorized|403 Forbidden|pull access denied|no basic auth credentials|unauthorized|denied: )/,
      ),
      registryDeniesTokenPattern,
    ],
    meaning: 'The registry requires a login, or rejects it.',
    causes: [
      {
        title: 'The login for this registry is missing or wrong',
        appliesToComponents: [componentOutsideVcluster],
        checkCommand: 'kubectl get pod/$POD --output=jsonpath={.spec.imagePullSecrets} --namespace=$NS',
        outputIfConfirmed:
          'The answer is empty, or names a Secret that does not exist or has an old password.',
        steps: [
          {
            text: 'Create a pull secret for this registry in the namespace of the pod, and name it in imagePullSecrets.',
          },
        ],
      },
      {
        title: 'The control plane has no pull secret',
        appliesToComponents: ['control-plane', 'etcd'],
        suspectSettingPaths: [
          'controlPlane.advanced.serviceAccount.imagePullSecrets',
          'controlPlane.advanced.defaultImageRegistry',
        ],
        lintRuleId: 'pull-secrets',
        checkCommand: 'kubectl get serviceaccount/vc-$VC --output=yaml --namespace=$NS',
        outputIfConfirmed: 'imagePullSecrets is missing, or names a Secret that does not exist.',
        steps: [
          { text: 'Create a Secret with the login in the namespace $NS.' },
          {
            text: 'Add its name to controlPlane.advanced.serviceAccount.imagePullSecrets.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'Workloads have no pull secret',
        // This cause also stays possible for a pod that we have not recognised as a part of vCluster.
        appliesToComponents: ['workload', 'coredns', componentOutsideVcluster],
        supportingPatterns: [syncedPodMentionPattern, corednsMentionPattern],
        suspectSettingPaths: ['controlPlane.advanced.workloadServiceAccount.imagePullSecrets'],
        lintRuleId: 'pull-secrets',
        checkCommand: 'kubectl get serviceaccount/vc-workload-$VC --output=yaml --namespace=$NS',
        outputIfConfirmed: 'imagePullSecrets is missing. CoreDNS uses this account as well.',
        steps: [
          {
            text: 'Add the Secret to controlPlane.advanced.workloadServiceAccount.imagePullSecrets.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: kubelet; vcluster-docs air-gapped.
  {
    id: 'image-missing',
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [
      joinPatterns(
        pullFailureStartPattern,
        /(: not found|manifest unknown|manifest for \S+ not found|name unknown)/,
      ),
      /failed to resolve (?:reference "[^"]+"|image): \S+: not found/,
    ],
    meaning: 'The registry has no image with this name and tag.',
    causes: [
      {
        title: 'The name or tag of the image is wrong, or the registry lacks it',
        appliesToComponents: [componentOutsideVcluster],
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: '"Image" has a tag that was never published, or a misspelled name.',
        steps: [{ text: 'Correct the image in the workload, or copy it to this registry.' }],
      },
      {
        title: 'The image tag does not exist',
        supportingPatterns: [joinPatterns(pulledImageStartPattern, /(?:loft-sh\/vcluster|\/etcd:)/)],
        requiredConditions: [settingIsSet('controlPlane.statefulSet.image.tag')],
        lintRuleId: 'image-tag-v',
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: 'The tag of the image begins with "v", or is not a published version.',
        steps: [
          {
            text: 'Remove the image tag from the values: the chart then chooses the right one. For a chart from Git, correct the tag instead.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'This Kubernetes version has no image',
        supportingPatterns: [joinPatterns(pulledImageStartPattern, /loft-sh\/kubernetes/)],
        requiredConditions: [settingIsSet('controlPlane.distro.k8s.image.tag')],
        lintRuleId: 'k8s-tag-format',
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: 'The missing image is loft-sh/kubernetes.',
        steps: [
          {
            text: 'Set controlPlane.distro.k8s.image.tag to a published version, or remove it to use the chart default.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'Your own registry or mirror lacks this image',
        supportingPatterns: privateRegistryPatterns,
        supportingPatternStrength: 'very-strong',
        requiredConditions: [settingIsSet('controlPlane.advanced.defaultImageRegistry')],
        lintRuleId: 'registry-flatten',
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: 'The image begins with controlPlane.advanced.defaultImageRegistry.',
        steps: [
          {
            text: 'Copy the image in the message to your registry, with the same tag. Do not change the tag of a running cluster: that changes its Kubernetes version.',
          },
        ],
      },
      // This repeats the first cause for the pods of a virtual cluster. For those pods, the more specific
      // causes above come first.
      {
        title: 'The name or tag of the image is wrong, or the registry lacks it',
        appliesToComponents: ['control-plane', 'etcd', 'coredns', 'workload'],
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: '"Image" has a tag that was never published, or a misspelled name.',
        steps: [{ text: 'Correct the image, or copy it to this registry.' }],
      },
    ],
  },
  // Source: the code of the kubelet.
  {
    id: 'image-network',
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [
      joinPatterns(
        pullFailureStartPattern,
        /(dial tcp|i\/o timeout|no such host|connection refused|TLS handshake timeout|Client\.Timeout|x509)/,
      ),
    ],
    meaning: 'The node cannot reach the registry.',
    causes: [
      {
        title: 'The host cluster has no access to the registry',
        appliesToComponents: ['control-plane', 'etcd', 'coredns', 'workload'],
        suspectSettingPaths: ['controlPlane.advanced.defaultImageRegistry'],
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: 'The event names a timeout or an unknown host.',
        steps: [
          {
            text: 'Copy the images to a registry that the nodes can reach, and set controlPlane.advanced.defaultImageRegistry to it.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The node does not trust the certificate of the registry',
        supportingPatterns: [/x509/],
        supportingPatternStrength: 'strong',
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: 'The event contains "x509".',
        steps: [{ text: 'Install the CA certificate of the registry on the nodes.' }],
      },
    ],
  },
  // Source: the code of the kubelet.
  {
    id: 'image-rate-limit',
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /toomanyrequests|pull rate limit/,
      joinPatterns(pullFailureStartPattern, /429 Too Many Requests/),
    ],
    meaning: 'The registry rejects further downloads for now.',
    causes: [
      {
        title: 'Too many pods pull from Docker Hub without a login',
        excludingPatterns: [imageOutsideDockerHubPattern],
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: 'The event contains "toomanyrequests".',
        steps: [{ text: 'Use a registry mirror or a pull secret. The kubelet tries again automatically.' }],
      },
    ],
  },
  // Source: the code of the kubelet.
  {
    id: 'image-platform',
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [/[Ee]xec format error/, /no match for platform in manifest/],
    meaning: 'The image was built for another processor.',
    causes: [
      {
        // Source: loft-sh/vcluster#4167, and pkg/cli/oci/pull.go@v0.36.1.
        title: 'The vCluster binary is for another processor than this machine',
        onlyInDeploymentModes: ['standalone', 'docker'],
        supportingPatterns: [/vcluster\.service|\/var\/lib\/vcluster\//],
        checkCommand: 'uname -m',
        outputIfConfirmed: 'It is not the architecture of the vCluster binary or CLI that you installed.',
        steps: [
          {
            text: 'Install the binary for this architecture. The Docker driver takes that of the vCluster CLI, so replace the CLI.',
          },
        ],
      },
      {
        title: 'The node and the image have different architectures',
        excludingPatterns: [/vcluster\.service|\/var\/lib\/vcluster\/bin\//],
        checkCommand: 'kubectl get nodes --label-columns=kubernetes.io/arch',
        outputIfConfirmed: 'ARCH is arm64, and the image is for amd64, or the other way round.',
        steps: [
          {
            text: 'Select nodes with the right architecture, or copy all platforms of the image to your registry.',
          },
        ],
      },
    ],
  },
  // Source: pkg/kubelet/images.
  {
    id: 'image-never-pulled',
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [/\bErrImageNeverPull\b/, /is not present with pull policy of Never/],
    meaning: 'The node lacks the image, and the pull policy forbids pulling it.',
    causes: [
      {
        title: 'imagePullPolicy is Never',
        suspectSettingPaths: ['controlPlane.statefulSet.imagePullPolicy'],
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: 'The last event names the image.',
        steps: [{ text: 'Load the image onto every node, or set imagePullPolicy to IfNotPresent.' }],
      },
    ],
  },
  // Source: pkg/kubelet/images.
  {
    id: 'image-name-invalid',
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [/\bInvalidImageName\b/, /Failed to apply default image tag/],
    meaning: 'The name of the image is not valid.',
    causes: [
      {
        title: 'The name has capital letters, a scheme such as https://, or an empty part',
        appliesToComponents: ['control-plane', 'etcd', 'coredns', 'workload'],
        suspectSettingPaths: ['controlPlane.statefulSet.image', 'controlPlane.advanced.defaultImageRegistry'],
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: '"Image" does not have the form registry/repository:tag.',
        steps: [{ text: 'Correct the registry, the repository or the tag.' }],
      },
    ],
  },
  // Source: containers/image pkg/shortnames; CRI-O's option short_name_mode, which is enforcing since 1.34.
  {
    id: 'image-name-short',
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /short name mode is enforcing|short-name resolution enforced|short-name \S+ did not resolve to an alias/,
    ],
    meaning: 'The container runtime rejects an image name without a registry.',
    causes: [
      {
        title: 'The image of CoreDNS has no registry',
        appliesToComponents: ['coredns'],
        supportingPatterns: [/ \\?"?coredns\/coredns:/],
        suspectSettingPaths: ['controlPlane.coredns.deployment.image'],
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: '"Image" does not begin with a registry.',
        steps: [
          {
            text: 'Set controlPlane.coredns.deployment.image to the image in the message, with docker.io/ in front. Charts from 0.35 on add it themselves.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The name of the image has no registry',
        appliesToComponents: ['control-plane', 'etcd', 'workload', componentOutsideVcluster],
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: '"Image" does not begin with a registry.',
        steps: [fullImageNameStep],
      },
    ],
  },
  // Source: pkg/kubelet/images.
  {
    id: 'image-inspect',
    // The message is general, so it gets a later rank than the one about the name.
    rankedAs: 'startup-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/\bImageInspectError\b/, /Failed to inspect image/],
    meaning: 'The container runtime cannot inspect the image.',
    causes: [
      {
        title: 'The name of the image has no registry',
        excludingPatterns: [/Failed to inspect image/],
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: 'The event "Failed to inspect image" mentions a short name.',
        steps: [fullImageNameStep],
      },
      {
        title: 'The node cannot read the image',
        supportingPatterns: [/Failed to inspect image/],
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: 'The event "Failed to inspect image" names the reason.',
        steps: [
          { text: 'Ask an administrator to check the container runtime and the image storage of this node.' },
        ],
      },
    ],
  },
  // Source: the code of the kubelet.
  {
    id: 'image-pull',
    rankedAs: 'effect-of-another-fault',
    alsoOccursWithoutVcluster: true,
    patterns: [/ImagePullBackOff/, /ErrImagePull/, /Back-off pulling image/],
    meaning: 'The node cannot pull an image. The event "Failed to pull image" shows why.',
    causes: [
      { title: 'An image cannot be pulled', checkCommand: 'kubectl describe pod/$POD --namespace=$NS' },
    ],
  },
]
