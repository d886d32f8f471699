import { documentedRules } from '../../src/cli/explain/documented-rules.ts'
import { summariseRule } from '../../src/cli/explain/summarise-rule.ts'

process.stdout.write(JSON.stringify(await Promise.all(documentedRules.map(summariseRule))))
