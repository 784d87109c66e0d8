import {readdirSync} from 'node:fs'
import test from 'ava'
import {commands} from '#app/cli/commands.ts'
import {readText} from '#lib'
import {nightlyJobKinds} from '#services/jobs/job.ts'
import {settingKeys} from '#services/settings/setting.ts'

const missing = (file: string, names: readonly string[]) =>
  names.filter((name) => !readText(file).includes(`\`${name}`))
const releasesIn = (file: string) => readText(file).match(/(?<=^## )\d.*/gm)

for (const folder of ['docs/operating', 'docs/th'])
  test(`the operators' pages in ${folder} name every nightly job, setting and command`, (t) => {
    t.deepEqual(missing(`${folder}/operating.md`, nightlyJobKinds), [])
    t.deepEqual(missing(`${folder}/settings.md`, settingKeys), [])
    t.deepEqual(missing(`${folder}/commands.md`, Object.keys(commands)), [])
  })

test('the package’s minor version equals the last migration number, and the version is first in both changelogs', (t) => {
  const {version} = JSON.parse(readText('package.json')) as {version: string}
  const numbers = readdirSync('migrations').map((file) => Number.parseInt(file, 10) || 0)
  t.is(Number(version.split('.')[1]), Math.max(...numbers))
  t.is(releasesIn('CHANGELOG.md')?.[0], version)
  t.deepEqual(releasesIn('docs/th/changelog.md'), releasesIn('CHANGELOG.md'))
})
