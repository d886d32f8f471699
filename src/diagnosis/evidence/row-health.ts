import { assessReplicaHealth, type Health, type PrintedRow } from './seen-object.ts'

// Decides whether an object is healthy, from its row in a table of `kubectl get`, `helm list` or
// `vcluster list`.

/** The numbers of ready and desired containers or replicas, as they are printed. */
interface ReadyCounts {
  readonly ready: string
  readonly desired: string
}

/** Matches `1/3` in the column READY. */
const readyFractionPattern = /^(?<ready>\d+)\/(?<desired>\d+)$/
const wholeNumberPattern = /^\d+$/
const faultWordPattern = /Pending|Lost|Terminating|Failed|False|Error|EXPIRED/

/** Reads the health from the columns that this kind of object has. */
export function readRowHealth(kind: string, row: PrintedRow): Health {
  const status = row['STATUS'] ?? row['HEALTH STATUS'] ?? ''
  switch (kind) {
    case 'pod':
      return { isReady: isPodReady(row, status), status }
    case 'node':
      return { isReady: /^Ready\b/.test(status), status }
    case 'vcluster':
      return { isReady: /^(?:Running|Paused|Sleeping)/.test(status), status }
    case 'release': {
      // A Release of Crossplane has the status of Helm in the column STATE.
      const helmStatus = row['STATE'] ?? status
      return { isReady: helmStatus === 'deployed' || helmStatus === 'superseded', status }
    }
    case 'helmrelease':
      return { isReady: row['READY'] === 'True', status: row['MESSAGE'] ?? status }
    case 'application':
      return {
        isReady: row['SYNC STATUS'] === 'Synced' && status === 'Healthy',
        status: `${row['SYNC STATUS']} ${status}`,
      }
    case 'service':
      return readServiceHealth(row)
    default:
      return readGenericHealth(kind, row)
  }
}

function isPodReady(row: PrintedRow, status: string): boolean {
  if (status === 'Completed' || status === 'Succeeded') return true
  const counts = parseReadyFraction(row['READY'] ?? '')
  const hasUnreadyContainer = counts !== null && counts.ready !== counts.desired
  return status === 'Running' && !hasUnreadyContainer
}

/** A load balancer is ready once it has its address. Other Services have no readiness, so it is undefined. */
function readServiceHealth(row: PrintedRow): Health {
  const externalIp = row['EXTERNAL-IP'] ?? ''
  if (externalIp === '<pending>') return { isReady: false, status: externalIp }
  return { isReady: row['TYPE'] === 'LoadBalancer' ? true : undefined, status: externalIp }
}

/** Reads the health of any other kind. Its column READY may hold a count, or `True` or `False`. */
function readGenericHealth(kind: string, row: PrintedRow): Health {
  const { READY: readyCell = '', STATUS: status = '' } = row
  const counts = readReadyCounts(row)
  if (counts) {
    const hasReplicas = ['statefulset', 'deployment', 'replicaset'].includes(kind)
    if (hasReplicas) return assessReplicaHealth(Number(counts.desired), Number(counts.ready))
    return { isReady: counts.ready === counts.desired, status: readyCell }
  }
  if (readyCell === 'True' || readyCell === 'False') return { isReady: readyCell === 'True', status }
  if (status === '') return { isReady: undefined, status }
  return { isReady: !faultWordPattern.test(status), status }
}

/** The counts are either a fraction in READY, or in the two columns READY and DESIRED. */
function readReadyCounts({ READY: ready = '', DESIRED: desired }: PrintedRow): ReadyCounts | null {
  if (desired === undefined) return parseReadyFraction(ready)
  return wholeNumberPattern.test(ready) && wholeNumberPattern.test(desired) ? { ready, desired } : null
}

function parseReadyFraction(cell: string): ReadyCounts | null {
  const { ready, desired } = readyFractionPattern.exec(cell)?.groups ?? {}
  return ready === undefined || desired === undefined ? null : { ready, desired }
}
