import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { Prose } from './Prose.tsx'

test.each([
  'Remove [telemetry.enabled]. Since 0.36, vCluster needs no anti-affinity.',
  'The class ["high"] in [priorityClassName] is not "all of it".',
  'Der Wert [„high“] ersetzt [--data-dir] und [kubernetes.io/hostname].',
])('keeps only code from a translator: %s', (marked) => {
  const shown = renderToStaticMarkup(<Prose text={marked.replaceAll(/[[\]]/g, '')} />)
    .replaceAll(/<bdi translate="no">(.*?)<\/bdi>/g, '[$1]')
    .replaceAll(/<.*?>/g, '')
  expect(shown.replaceAll('&quot;', '"')).toBe(marked)
})
