import {join} from 'node:path'
import {mock} from 'node:test'
import test, {type ExecutionContext} from 'ava'
import {sql} from 'kysely'
import {type Deps, openDatabase, transact} from '#core'
import {hashToken} from '#lib'
import {compliance, runComplianceCheck} from '#modules/compliance'
import {reopenRuleChange} from '#modules/compliance/change/change.actions.ts'
import {restoreBackup} from '#services/backup'
import {makeBackup} from '#services/backup/backup.ts'
import {runJobs} from '#services/jobs'
import {depsWithDatabase, serve} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {emptyDatabaseUrl, onceOf} from '../../../support/database.ts'
import {clientForAccountId} from '../../../support/people.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import {tempFolder} from '../../../support/system/folder.ts'
import {absenceRulePath, setUpComplianceOffice} from '../law-office.ts'

const shorter = {'number-days': '7', fromDay: '14/1/2570', reason: 'ตามหนังสือเวียน', title: 'ขาดเกิน 7 วัน', titleEn: ''}
const within = {
  ...{title: 'เริ่มสืบสวนโดยเร็ว', remedy: 'เริ่มสืบสวน', authority: 'interior', severity: 'high'},
  ...{instrument: 'หนังสือทดสอบ', clause: 'ข้อ 1'},
  ...{fact: 'disciplinaryCaseOpenedOn', since: 'absentSince', limit: '12', fromDay: '1/1/2570'},
  ...{'met-day': '1/2/2570', 'met-laterDay': '13/2/2570', 'breached-day': '1/2/2570', 'breached-laterDay': '14/2/2570'},
}

/** Creates a second application instance with its own database connections and caches. */
function programOn(t: ExecutionContext, url: string, {keys}: Deps): Deps {
  const deps = depsWithDatabase(openDatabase(url), {keys})
  t.teardown(async () => {
    await compliance.stop?.(deps)
    await deps.db.destroy()
  })
  return deps
}

test('a corrected parameter, an added rule and a confirmation with its scan are restored from a backup', async (t) => {
  const {deps, hr, model, save, approve} = await setUpComplianceOffice(t)
  await approve(await save(`${absenceRulePath}/numbers`, shorter))
  const added = await save('/compliance/rule-changes/new/official/within', within)
  await approve(added)
  const confirmation = await save(`${absenceRulePath}/confirmation`, {clause: 'ข้อทดสอบ'})
  await approve(confirmation)
  const {outcomes, judged} = await runComplianceCheck(deps, {full: true})
  t.like(outcomes, {breached: 1, due: 1})

  const folder = tempFolder(t)
  const {file} = await makeBackup(deps, join(folder, 'office.backup'))
  const restored = programOn(t, await emptyDatabaseUrl(), deps)
  await restoreBackup(restored.db, restored.keys, file)
  await compliance.start?.(restored)

  // A restore ends all sessions.
  const tokenHash = hashToken(hr.cookie?.split('=')[1] ?? '')
  const session = deps.db.selectFrom('session').select('accountId').where('tokenHash', '=', tokenHash)
  const {accountId} = await session.executeTakeFirstOrThrow()
  const there = await clientForAccountId(restored, await serve(t, restored), accountId)
  t.like((await model(absenceRulePath, there)).citation, {certainty: 'confirmed-office', clause: 'ข้อทดสอบ'})
  for (const path of [absenceRulePath, `/compliance/rules/${(await model(added)).ruleId}`])
    t.deepEqual(await model(path, there), await model(path))
  const [scan] = (await model(confirmation, there)).files
  t.is((await there.get(scan.href)).text, new TextDecoder().decode(sampleFileBytes.pdf))
  t.like(await runComplianceCheck(restored, {full: true}), {outcomes, judged, changed: 0})
})

onceOf(test)(
  'a second instance picks up an approved rule change: on pages within two seconds, and in checks at once',
  async (t) => {
    const {deps, hr, model, save, approve} = await setUpComplianceOffice(t)
    const {rows} = await sql<{file: string}>`select file from pragma_database_list`.execute(deps.db)
    const other = programOn(t, `sqlite:${rows[0]?.file}`, deps)
    const there = (await serve(t, other)).as(hr.cookie)
    const title = async () => (await model(absenceRulePath, there)).title
    mock.timers.enable({apis: ['setInterval']})
    t.teardown(() => mock.timers.reset())
    await compliance.start?.(other)
    const shipped = await title()

    const change = await save(`${absenceRulePath}/numbers`, shorter)
    await approve(change)
    t.is(await title(), shipped)
    mock.timers.tick(2000)
    // Polls, because nothing signals when the timer's query has finished.
    for (let tries = 0; tries < 200 && (await title()) === shipped;) tries++
    t.is(await title(), shorter.title)
    t.like(await runComplianceCheck(other, {full: true}), {outcomes: {breached: 1}, changed: 0})

    await approve(await save(`${change}/revocation`, {reason: 'ผิด'}))
    t.like(await runComplianceCheck(other, {full: true}), {outcomes: {breached: 0}, changed: 0})
  },
)

test('after a parameter change is reverted, the next check removes the breaches that an interrupted check found with the changed value', async (t) => {
  const {deps, governor, save, outcome} = await setUpComplianceOffice(t)
  await runComplianceCheck(deps)
  const change = await save(`${absenceRulePath}/numbers`, shorter)
  await runJobs(deps)
  const request = await save(`${change}/proposal`, {route: 'governor'})
  await governor.post(`${request}/signature`, {outcome: 'approve', version: '1'})
  const stop = new AbortController()
  await runComplianceCheck(deps, {signal: stop.signal, onProgress: (done) => done > 0 && stop.abort()})
  t.is(await outcome(), 'breached')
  await transact(deps, await consoleCaller(deps), (tx) => reopenRuleChange(tx, change.slice(-26)))
  await runComplianceCheck(deps)
  t.is(await outcome(), 'not-applicable')
})
