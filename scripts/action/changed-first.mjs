// Copies the output of lint, with the findings in files that changed since a commit first. GitHub marks only
// the first findings of a step.
//
//   vcluster-wizard lint clusters | node changed-first.mjs HEAD^1
import { spawnSync } from 'node:child_process'
import { resolve } from 'node:path'
import { text } from 'node:stream/consumers'

// Without an earlier commit, Git lists nothing, and the order stays.
const { stdout } = spawnSync('git', ['diff', '--name-only', '--relative', '-z', process.argv[2], 'HEAD'], {
  encoding: 'utf8',
  maxBuffer: Infinity,
})
const changed = new Set((stdout ?? '').split('\0').map((file) => resolve(file)))

function isChanged(block) {
  const [, file] = /^(\S.*?):\d+:\d+ (?:error|warning) /.exec(block) ?? []
  return file !== undefined && changed.has(resolve(file))
}

// Indented lines belong to the line before them.
const blocks = (await text(process.stdin)).split(/(?<=\n)(?! )/)
process.stdout.write([...blocks.filter(isChanged), ...blocks.filter((block) => !isChanged(block))].join(''))
