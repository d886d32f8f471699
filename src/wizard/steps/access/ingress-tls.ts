import { asList, isObject, type Json, type JsonObject } from '../../../core/index.ts'
import type { Lens } from '../../form/step.ts'

// Lets two text fields edit the first entry of an Ingress's `spec.tls`, a list such as `[{ hosts:
// [api.example.com], secretName: api-tls }]`. A lens receives the whole list, and the new text of its field,
// which is undefined if the field is empty.

export const firstTlsSecretLens: Lens = {
  partName: 'secretName',
  type: 'string',
  read: (tlsEntries) => readFirstEntry(tlsEntries)['secretName'],
  write: (tlsEntries, secretName) => withFirstEntryProperty(tlsEntries, 'secretName', secretName),
}

/** Edits only the first host. Further hosts stay. */
export const firstTlsHostLens: Lens = {
  partName: 'hosts',
  type: 'string',
  read: (tlsEntries) => listFirstEntryHosts(tlsEntries)[0],
  write: (tlsEntries, firstHost) => {
    const otherHosts = listFirstEntryHosts(tlsEntries).slice(1)
    const hosts = firstHost === undefined ? otherHosts : [firstHost, ...otherHosts]
    return withFirstEntryProperty(tlsEntries, 'hosts', hosts.length > 0 ? hosts : undefined)
  },
}

function readFirstEntry(tlsEntries: Json | undefined): JsonObject {
  const [firstEntry] = asList(tlsEntries)
  return isObject(firstEntry) ? firstEntry : {}
}

function listFirstEntryHosts(tlsEntries: Json | undefined): readonly Json[] {
  return asList(readFirstEntry(tlsEntries)['hosts'])
}

/**
 * Sets a property of the first entry, or removes it if the value is undefined. An entry without properties is
 * removed, and a list without entries becomes undefined.
 */
function withFirstEntryProperty(
  tlsEntries: Json | undefined,
  property: string,
  value: Json | undefined,
): Json | undefined {
  const firstEntry: Record<string, Json> = { ...readFirstEntry(tlsEntries) }
  delete firstEntry[property]
  if (value !== undefined) firstEntry[property] = value
  const otherEntries = asList(tlsEntries).slice(1)
  const newEntries = Object.keys(firstEntry).length > 0 ? [firstEntry, ...otherEntries] : otherEntries
  return newEntries.length > 0 ? newEntries : undefined
}
