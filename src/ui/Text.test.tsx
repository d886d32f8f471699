import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { FactSources } from './Text.tsx'

test.each([
  ['https://etcd.io/docs/', 'https://etcd.io/docs/'],
  [
    'loft-sh/vcluster config/config.go@v0.36.1 (ValidateStoreChanges)',
    'https://github.com/loft-sh/vcluster/blob/v0.36.1/config/config.go',
  ],
  ['k3s-io/kine pkg/tls/config.go', 'https://github.com/k3s-io/kine/blob/HEAD/pkg/tls/config.go'],
  ['loft-sh/vcluster issues 390 and 2452', 'https://github.com/loft-sh/vcluster/issues/390'],
  ['loft-sh/vcluster PR 229', 'https://github.com/loft-sh/vcluster/pull/229'],
  [
    'loft-sh/vcluster-docs manage/a.mdx',
    'https://github.com/loft-sh/vcluster-docs/blob/HEAD/vcluster/manage/a.mdx',
  ],
  [
    'loft-sh/vcluster-docs version-0.36.0/a.mdx',
    'https://github.com/loft-sh/vcluster-docs/blob/HEAD/vcluster_versioned_docs/version-0.36.0/a.mdx',
  ],
  [
    'loft-sh/vcluster-docs static/a.json (branch b)',
    'https://github.com/loft-sh/vcluster-docs/blob/b/static/a.json',
  ],
  ['team/platform handbook', undefined],
  ['http://example.com/a', undefined],
])('the source %s links to %s', (source, address) => {
  expect(/href="(.*?)"/.exec(renderToStaticMarkup(<FactSources sources={[source]} />))?.[1]).toBe(address)
})
