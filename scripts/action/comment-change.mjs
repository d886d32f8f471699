// Keeps one comment on a pull request up to date with a Markdown file. If the file is empty, it deletes the
// comment. Exits with 3 if the workflow cannot comment.
//
//   GH_REPO=OWNER/NAME PULL_REQUEST=12 node comment-change.mjs change.md
//
// With `--was-shown HASH`, it only checks that the comment showed the plan with that hash for EVENT_COMMIT at
// EVENT_TIME.
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'

/**
 * Invisible on the page. It distinguishes the comment from those of other workflows, which have the same
 * author.
 */
const marker = '<!-- vcluster-wizard -->'
const author = 'github-actions[bot]'
/** GitHub rejects longer comments. */
const maxLength = 65_536

const { GH_REPO, PULL_REQUEST, GITHUB_SERVER_URL, GITHUB_RUN_ID, GITHUB_RUN_ATTEMPT } = process.env
const { EVENT_COMMIT, EVENT_TIME } = process.env
const issues = `repos/${GH_REPO}/issues`

/** Sends a request to the API of GitHub. */
function request(method, path, body) {
  const input = body === undefined ? [] : ['--input', '-']
  const { status, stdout, stderr, error } = spawnSync('gh', ['api', '--method', method, path, ...input], {
    input: JSON.stringify(body),
    encoding: 'utf8',
    maxBuffer: Infinity,
  })
  if (status !== 0) {
    console.error(stderr || String(error))
    // An outage must not count as a missing permission, with which the label needs no comment.
    const isForbidden = /HTTP 403/.test(stderr) && !/rate limit/i.test(stderr)
    process.exit(isForbidden || error?.code === 'ENOENT' ? 3 : 1)
  }
  return stdout === '' ? null : JSON.parse(stdout)
}

function ownComments() {
  const found = []
  for (let page = 1; ; page++) {
    const comments = request('GET', `${issues}/${PULL_REQUEST}/comments?per_page=100&page=${page}`)
    found.push(...comments.filter(({ body, user }) => user?.login === author && body.startsWith(marker)))
    if (comments.length < 100) return found
  }
}

/** Shortens Markdown between two blocks, so that no code block or collapsed section stays open. */
function shorten(text, length) {
  if (text.length <= length) return text
  const summary = `${GITHUB_SERVER_URL}/${GH_REPO}/actions/runs/${GITHUB_RUN_ID}`
  const notice = `\n\nThis comment is too long for GitHub. The [summary of the workflow run](${summary}) is complete.\n`
  let [position, end, fence, depth] = [0, 0, '', 0]
  for (const line of text.split('\n')) {
    position += line.length + 1
    if (position + notice.length > length) break
    const [mark = ''] = /^(?:`{3,}|~{3,})/.exec(line) ?? []
    if (fence !== '') fence = line.startsWith(fence) ? '' : fence
    else if (mark !== '') fence = mark
    else depth += line.split('<details').length - line.split('</details>').length
    if (fence === '' && depth === 0) end = position
  }
  return text.slice(0, end).trimEnd() + notice
}

function wasShown({ body, updated_at }, hash) {
  const [, verdict = ''] = body.split('\n')
  if (/^\*\*.*? for commit (\w+)/.exec(verdict)?.[1] !== EVENT_COMMIT) return false
  // With another base branch, the same commit has another plan.
  if (!verdict.endsWith(`<!-- plan ${hash} -->`)) return false
  // The run of a push may update the comment after the label was added, but before the label's run reads it.
  return verdict.startsWith('**Accepted**') || Date.parse(updated_at) <= Date.parse(EVENT_TIME)
}

if (process.argv[2] === '--was-shown') {
  const comments = ownComments()
  const hash = process.argv[3]
  process.exit(comments.length > 0 && comments.every((comment) => wasShown(comment, hash)) ? 0 : 1)
}

// A reviewer accepts the plan in the comment, so the re-run of an earlier commit must not replace it.
if (Number(GITHUB_RUN_ATTEMPT) > 1) {
  const { head } = request('GET', `repos/${GH_REPO}/pulls/${PULL_REQUEST}`)
  if (head.sha !== EVENT_COMMIT) process.exit()
}

const change = readFileSync(process.argv[2], 'utf8').trim()
const [comment, ...others] = ownComments()
const body = `${marker}\n${shorten(change, maxLength - marker.length - 1)}`
// Two runs at the same time can both create one.
for (const { id } of change === '' && comment ? [comment, ...others] : others)
  request('DELETE', `${issues}/comments/${id}`)
if (change !== '') {
  if (comment) request('PATCH', `${issues}/comments/${comment.id}`, { body })
  else request('POST', `${issues}/${PULL_REQUEST}/comments`, { body })
}
