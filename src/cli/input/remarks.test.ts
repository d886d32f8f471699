import { expect, test } from 'vitest'
import { importFileText } from '../../import/index.ts'
import { listFileRemarks } from './remarks.ts'

test.each([
  [
    'controlPlane: {}\nmapServices: {fromHost: []}\n',
    /^mapServices: .* networking\.replicateServices\.fromHost\.$/,
  ],
  [
    'helm install a loft/vcluster --version 0.19.7 --set syncer.replicas=1',
    /^Chart version "0\.19\.7" .* converted for chart 0\.32\.\ncontrolPlane\.\S+podManagementPolicy: Added/,
  ],
])('remarks on the old format name their subject: %j', async (text, expected) => {
  const read = await importFileText(text, { shouldReadLikeHelm: true })
  expect(
    read.ok &&
      listFileRemarks(read)
        .map(({ message }) => message)
        .join('\n'),
  ).toMatch(expected)
})
