import {readFileSync} from 'node:fs'
import test from 'ava'
import {commands} from '#app/cli/commands.ts'
import {nightly} from '#services/jobs/job.ts'
import {settingKeys} from '#services/settings/setting.ts'

const guide = readFileSync('docs/operating.md', 'utf8')
const missing = (names: readonly string[]) => names.filter((name) => !guide.includes(`\`${name}`))

test('the operating guide names every nightly job, setting and command', (t) => {
  t.deepEqual(missing(nightly), [])
  t.deepEqual(missing(settingKeys), [])
  t.deepEqual(missing(Object.keys(commands)), [])
})
