import { renderWithHelm } from '../../test/helm-check/renderings.ts'
import { buildNextChart, nextVersion } from './next-minor.fixture.ts'
import { buildRepository, runDailyJob } from './repository.fixture.ts'

// Publishes the made-up next minor version, and runs the daily job: with real Helm if HELM is set. It is a
// program, because browser tests cannot import the core's JSON files.

const [folder, today] = process.argv.slice(2)
if (!folder || !today) throw new Error('usage: daily-job.fixture.ts FOLDER RELEASE_DATE')

const files = await buildRepository({ [nextVersion]: buildNextChart() }, today)
const { warnings } = await runDailyJob(files, {
  folder,
  today,
  ...(process.env['HELM'] && { renderWithHelm }),
})
if (warnings.length > 0) throw new Error(warnings.join('\n'))
