import test from 'ava'
import {commands} from '#app/cli/commands.ts'
import {readText} from '#lib'
import {nightlyJobKinds} from '#services/jobs/job.ts'
import {settingKeys} from '#services/settings/setting.ts'

const missing = (file: string, names: readonly string[]) =>
  names.filter((name) => !readText(file).includes(`\`${name}`))
const releaseHeadingsIn = (file: string) => readText(file).match(/(?<=^## )\d.*/gm) ?? []

for (const folder of ['docs/operating', 'docs/th'])
  test(`the operators' pages in ${folder} name every nightly job, setting and command`, (t) => {
    t.deepEqual(missing(`${folder}/operating.md`, nightlyJobKinds), [])
    t.deepEqual(missing(`${folder}/settings.md`, settingKeys), [])
    t.deepEqual(missing(`${folder}/commands.md`, Object.keys(commands)), [])
  })

test('both changelogs have one heading for each data format, and the newest has the package’s version', (t) => {
  const {version} = JSON.parse(readText('package.json')) as {version: string}
  const headings = releaseHeadingsIn('CHANGELOG.md')
  const releases = headings.map((heading) => heading.replace(/ .*/, ''))
  t.is(releases[0], version)
  t.deepEqual(releases, [...new Set(releases)].sort(new Intl.Collator('en', {numeric: true}).compare).reverse())
  t.deepEqual(
    headings,
    releases.map((release, index) => `${release} (format ${releases.length - index})`),
  )
  t.deepEqual(releaseHeadingsIn('docs/th/changelog.md'), headings)
})
