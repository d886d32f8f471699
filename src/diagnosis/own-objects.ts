import { t } from '../i18n/index.ts'
import type { ProblemInvestigation } from './case.ts'
import type { LikelyCause } from './causes/likely-causes.ts'
import type { SelectedCauses } from './select-causes.ts'
import type { Cause } from './symptoms/symptom.ts'

// A Secret, ConfigMap or service account that vCluster creates itself must not be made by hand: the control
// plane then generates no certificates, the syncer deletes the copy, or Helm refuses to adopt the object.

const missingObjectPattern =
  /(?:secret|configmap|serviceaccount)s? \\?"(?<name>[a-z\d.-]{1,253})\\?" not found/

const createsObject = ({ cause }: LikelyCause): boolean =>
  cause.steps?.some((step) => step.createsMissingObject) === true

/** Replaces the causes whose steps create the missing object, if that is one of vCluster's own. */
export function avoidCreatingOwnObjects(
  causes: SelectedCauses,
  investigation: ProblemInvestigation,
  errorLine: string,
): SelectedCauses {
  const { mainCause, otherCauses } = causes
  const ownCause =
    [mainCause, ...otherCauses].some(createsObject) && explainOwnObject(errorLine, investigation)
  if (!ownCause) return causes
  return {
    ...causes,
    mainCause: createsObject(mainCause) ? { ...mainCause, cause: ownCause } : mainCause,
    otherCauses: otherCauses.filter((other) => !createsObject(other)),
  }
}

function explainOwnObject(message: string, investigation: ProblemInvestigation): Cause | null {
  const name = missingObjectPattern.exec(message)?.groups?.['name'] ?? ''
  const creator = findCreator(name, message, investigation)
  if (creator === null) return null
  const controlPlaneCheck = {
    checkCommand: 'kubectl describe pods --selector=app=vcluster,release=$VC --namespace=$NS',
    warningText: name.endsWith('-certs')
      ? t`Do not create this Secret yourself: vCluster then generates no certificates.`
      : t`Do not create this object on the host cluster yourself.`,
  }
  if (creator === 'control-plane')
    return {
      ...controlPlaneCheck,
      title: t`The control plane of the virtual cluster has not created ${name} yet`,
      steps: [
        { text: t`Wait a minute. If it is still missing, find out why the control plane does not run.` },
      ],
    }
  if (creator === 'syncer')
    return {
      ...controlPlaneCheck,
      title: t`vCluster has not copied ${name} from the virtual cluster`,
      steps: [
        {
          text: t`Look for the original inside the virtual cluster: its name is the part before "-x-". If it is missing, create it there, or correct its name in the workload.`,
        },
      ],
    }
  return {
    title: t`The vCluster chart creates ${name}, but it is missing`,
    checkCommand: 'helm get manifest $VC --namespace=$NS',
    warningText: controlPlaneCheck.warningText,
    steps: [{ text: t`Check that the values do not disable it, and install or upgrade the release again.` }],
  }
}

/** Kubernetes or the control plane creates the originals of these copies. */
const systemCopyPattern = /^(?:kube-root-ca\.crt-x-|coredns-x-kube-system-x-)/
/** etcd calls the volume "certs", and our backup job "pki". */
const otherVolumePattern = /for volume \\?"(?!(?:certs|pki)\\?")/
const ownNamePattern =
  /^vc-(?<chartPrefix>config-|coredns-|workload-)?(?<release>.+)|^(?<certsRelease>.+)-certs$/

function findCreator(
  name: string,
  message: string,
  { input, outputWithClusters, problemDetails }: ProblemInvestigation,
): 'control-plane' | 'chart' | 'syncer' | null {
  if (systemCopyPattern.test(name)) return 'control-plane'
  if (/.-x-.+-x-./.test(name)) return 'syncer'
  const { chartPrefix, certsRelease, release = certsRelease } = ownNamePattern.exec(name)?.groups ?? {}
  if (release === undefined) return null
  const { subject, symptom } = problemDetails.problem
  const knownReleases = [...outputWithClusters.knownClusters.keys(), input.release?.name].filter(Boolean)
  // Other software has Secrets that end in -certs too. Only the name of the pod or of the volume shows that.
  const isOfOtherPod =
    certsRelease !== undefined &&
    (subject.name === undefined
      ? otherVolumePattern.test(message) && !release.includes('vcluster')
      : !['etcd', 'backup'].some((part) => subject.name?.startsWith(`${release}-${part}`)))
  const mayBeRelease = !isOfOtherPod && (knownReleases.length === 0 || symptom.id === 'etcd-certs-missing')
  if (!knownReleases.includes(release) && !mayBeRelease) return null
  // The control plane's service account has the same name as the Secret with the kubeconfig.
  return chartPrefix || symptom.id === 'serviceaccount-missing' ? 'chart' : 'control-plane'
}
