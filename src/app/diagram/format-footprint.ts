import { type Footprint, bytesPerGibibyte } from '../../core/index.ts'
import { formatLocalNumber, t } from '../../i18n/index.ts'

// Formats the "footprint" for display: the pods, CPU, memory and storage that a virtual cluster needs from
// the host cluster.

/** One number of the footprint, such as `3 pods`. */
interface FootprintFigure {
  readonly value: string
  /** The text after the number, such as `pods` or `memory`. */
  readonly label: string
  readonly tooltip: string
}

const bytesPerMi = 2 ** 20

/** Lists the numbers of a footprint that are shown on one line. */
export function listFootprintFigures(footprint: Footprint): readonly FootprintFigure[] {
  const { pods: podCount, cpu: cpuCores, memory: memoryBytes, storage: storageBytes } = footprint
  const hasExistingClaim = footprint.uncountedObjects.some(({ kind }) => kind === 'PersistentVolumeClaim')
  const labelWithoutSize = hasExistingClaim ? t`existing volume` : t`no disk`
  return [
    {
      value: formatShortNumber(podCount),
      label: podCount === 1 ? t`pod` : t`pods`,
      tooltip: t`Pods of the control plane, etcd and CoreDNS. Tenant pods are not included.`,
    },
    { value: formatShortNumber(cpuCores), label: 'CPU', tooltip: t`CPU requests of these pods` },
    { value: formatShortBytes(memoryBytes), label: t`memory`, tooltip: t`Memory requests of these pods` },
    {
      value: storageBytes === 0 ? '' : formatShortBytes(storageBytes),
      label: storageBytes === 0 ? labelWithoutSize : t`disk`,
      tooltip: t`Total size of all volume claims`,
    },
  ]
}

/** Formats a number with at most two decimals, and without trailing zeros. */
export function formatShortNumber(value: number): string {
  return formatLocalNumber(Math.round(value * 100) / 100)
}

/** Formats bytes in Kubernetes units: `320 Mi`, `4.62 Gi`, or `0` for none. */
export function formatShortBytes(bytes: number): string {
  if (bytes === 0) return '0'
  return bytes < bytesPerGibibyte
    ? `${formatShortNumber(bytes / bytesPerMi)} Mi`
    : `${formatShortNumber(bytes / bytesPerGibibyte)} Gi`
}
