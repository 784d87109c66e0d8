import {spawn} from 'node:child_process'
import {once} from 'node:events'
import {copyFileSync} from 'node:fs'
import {join} from 'node:path'
import {text} from 'node:stream/consumers'
import {fileURLToPath} from 'node:url'
import test from 'ava'
import {type Deps, openDatabase} from '#core'
import {readKeys} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import {depsWithDatabase, testDay} from '../../support/app.ts'
import {freshDatabaseUrl, onceOf} from '../../support/database.ts'
import {isWindows, tempFolder} from '../../support/system/folder.ts'
import {changeOfficial, insertCompliantOfficial, insertProvinceOrAgency} from './support.ts'

const cli = fileURLToPath(new URL('../../../src/cli.ts', import.meta.url))
const quickStart = new URL('../../../src/quick-start.js', import.meta.url)
const killer = new URL('./kill-in-second-step.ts', import.meta.url)

async function runCheck(folder: string, url: string, ...before: URL[]) {
  const imports = [quickStart, ...before].map((each) => `--import=${each}`)
  const child = spawn(process.execPath, [...imports, cli, 'check', '--full', '--as-of', testDay, '--json'], {
    cwd: folder,
    env: {DATA_DIR: folder, DATABASE_URL: url},
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const [output, [, signal]] = await Promise.all([text(child.stdout), once(child, 'exit')])
  return {output, signal}
}

async function resultsIn({db}: Deps) {
  const rows = await db.selectFrom('ruleResult').selectAll().orderBy('subjectId').orderBy('ruleId').execute()
  return rows.map(({id: _, judgedAt: __, ...result}) => result)
}

onceOf(test)(
  'a killed check resumes from its cursor and ends with the same results as an uninterrupted check',
  async (t) => {
    const folder = tempFolder(t)
    function open(url: string) {
      const db = openDatabase(url)
      t.teardown(() => db.destroy())
      return depsWithDatabase(db, {keys: readKeys(join(folder, 'secret'))})
    }
    const url = await freshDatabaseUrl()
    const first = open(url)
    const unit = await insertProvinceOrAgency(first, 'จังหวัดมุกดาหาร')
    // Runs a check first, so that the stored results are dated with the test's date. The child process then treats that
    // date as current, regardless of its own clock.
    await runComplianceCheck(first)
    const absent = {absentSince: '2026-12-01', absenceExcused: 0, noDisciplinaryCase: 1}
    const ids: string[] = []
    for (let at = 0; at < 260; at++) ids.push(await insertCompliantOfficial(first, unit, at % 7 === 1 ? absent : {}))
    await first.db.destroy()
    copyFileSync(url.slice('sqlite:'.length), join(folder, 'unbroken.db'))

    // Windows does not report the signal to the parent process.
    t.deepEqual(await runCheck(folder, url, killer), {output: '', signal: isWindows ? null : 'SIGKILL'})
    const [killed, unbroken] = [open(url), open(`sqlite:${join(folder, 'unbroken.db')}`)]
    const cursors = () => killed.db.selectFrom('checkCursor').select('lastId').execute()
    const kept = await resultsIn(killed)
    t.deepEqual(await cursors(), [{lastId: kept.at(-1)?.subjectId}])

    // Changes a record that the killed check had already processed.
    for (const deps of [killed, unbroken]) await changeOfficial(deps, ids[0] ?? '', absent)
    const judgedAgain = kept.filter(({subjectId}) => subjectId === ids[0]).length
    const {judged, outcomes} = await runComplianceCheck(unbroken, {full: true})
    t.is(outcomes.breached, 38)
    t.like(JSON.parse((await runCheck(folder, url)).output), {outcomes, judged: judged - kept.length + judgedAgain})
    t.deepEqual(await resultsIn(killed), await resultsIn(unbroken))
    t.deepEqual(await cursors(), [])
  },
)
