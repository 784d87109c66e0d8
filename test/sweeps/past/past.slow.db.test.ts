// A closed year reads the same after its people and offices have changed.
import test from 'ava'
import {type Deps, translator} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {isPastBreach} from '#modules/compliance/result.ts'
import {findUnitByName} from '#modules/personnel'
import {runJobs, scheduleNightlyJobsNow} from '#services/jobs'
import {collectYearlyReportGenerators} from '#services/live-pages'
import {type Client, serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {listChangedLines, readReportLines} from '../../support/pages/report-lines.ts'
import {createTestPerson, signedInClient} from '../../support/people.ts'
import {accessByRoute} from '../../support/permissions/addresses.ts'
import {disablePermissionReplay} from '../../support/permissions/replay.ts'
import {changePeopleAndOffices, importOlderFiles} from './later-changes.ts'
import {agencyReports, closedYear, listsOfToday, periodReports, reasonsForLeavingOut} from './reports.ts'

const routes = Object.entries(accessByRoute).flatMap(([address, may]) =>
  address.startsWith('GET ') && may !== 'public' ? address.slice(4) : [],
)

test('every address is read for a closed year, is a list of today, or has a reason for being left out', (t) => {
  const listed = [...Object.keys(periodReports), ...Object.keys(listsOfToday)]
  const others = routes.filter((route) => !listed.includes(route))
  const reasonFor = (route: string) =>
    Object.entries(reasonsForLeavingOut).find(([, pattern]) => pattern.test(route))?.[0]
  t.deepEqual(
    others.filter((route) => !reasonFor(route)),
    [],
  )
  t.deepEqual(
    listed.filter((route) => !routes.includes(route)),
    [],
  )
  t.is(new Set(others.map(reasonFor)).size, Object.keys(reasonsForLeavingOut).length, 'a reason is not used')
})

type ClientOf = (account: string) => Promise<Client>

/** Reads every report, and every page that a module generates about a year. */
async function readClosedYear(deps: Deps, clientOf: ClientOf): Promise<Map<string, string[]>> {
  const {db} = deps
  const read = new Map<string, string[]>()
  for (const [route, {reader, ids, queries, today}] of Object.entries(periodReports)) {
    const recordIds = ids ? await ids(db) : [undefined]
    if (recordIds.length === 0) throw new Error(`the example has no record for ${route}`)
    for (const id of recordIds)
      for (const query of (await queries?.(db, id)) ?? [`year=${closedYear}`]) {
        const path = id ? route.replace(/:\w+/, id) : route
        const lines = await readReportLines(await clientOf(reader), `${path}?${query}`)
        read.set(`${path}?${query}`, today ? lines.map(today.omit) : lines)
      }
  }
  for (const address of agencyReports)
    read.set(`agency ${address}`, await readReportLines(await clientOf('health-clerk'), address))
  const provinceId = (await findUnitByName(db, 'จ.มห'))?.id ?? ''
  const context = {deps, db, provinceId, fiscalYear: closedYear, on: deps.clock.today(), t: translator('th')}
  for (const [name, generate] of collectYearlyReportGenerators(deps)) {
    const blocks = (await generate(context)) ?? []
    read.set(
      name,
      blocks.flatMap(({heading, text, table}) => [`${heading} ${text}`, ...(table?.rows ?? []).map(String)]),
    )
  }
  return read
}

/**
 * Reads the unit of each compliance result that has a date and leaves nothing to do. A pending request for leave and the
 * retirement date in a personnel file are not past events, and follow the official.
 */
async function readUnitsOfFinishedResults({db}: Deps): Promise<Map<string, string>> {
  const rows = await db
    .selectFrom('ruleResult')
    .selectAll()
    .where('countsOn', 'is not', null)
    .where('ruleId', '<>', 'civil-service/retirement-date')
    .where('subjectId', 'not in', db.selectFrom('officialLeave').select('id').where('state', '=', 'waiting'))
    .execute()
  const finished = rows.filter((row) => row.outcome === 'met' || isPastBreach(row))
  return new Map(finished.map(({id, subject, ruleId, unitId}) => [id, `${subject} ${ruleId} ${unitId}`]))
}

const readRegister = ({db}: Deps) =>
  Promise.all([
    db.selectFrom('official').select(['id', 'surname', 'unitId', 'positionNumber', 'status']).orderBy('id').execute(),
    db.selectFrom('unit').select(['id', 'name', 'parentId', 'closedOn']).orderBy('id').execute(),
  ])

test('no report on a closed year changes when people leave, move or are renamed, offices change, and older files are imported', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince, {today: '2027-11-15'})
  disablePermissionReplay(deps)
  const nobody = await serve(t, deps)
  const clients = new Map<string, Promise<Client>>()
  const clientOf: ClientOf = (name) => clients.getOrInsertComputed(name, () => signedInClient(deps, nobody, name))
  const health = await findUnitByName(deps.db, 'สสจ.มห')
  const clerk = await createTestPerson(deps, {roles: ['agency-hr-clerk'], unitId: health?.id ?? ''})
  clients.set('health-clerk', Promise.resolve(nobody.as(clerk.cookie)))
  // The example ends in January. Send its salary letters, and let its orders and checks catch up with November.
  await deps.db.updateTable('salaryLine').set({letterSentOn: '2027-01-15'}).where('state', '=', 'ordered').execute()
  await scheduleNightlyJobsNow(deps)
  await deps.db.deleteFrom('job').where('kind', 'in', ['compliance.forecast', 'trail.mail-seal']).execute()
  await runJobs(deps)
  const before = await readClosedYear(deps, clientOf)
  const unitsBefore = await readUnitsOfFinishedResults(deps)

  await changePeopleAndOffices(deps, await clientOf('hr-head'), await clientOf('hr-officer'))
  const register = await readRegister(deps)
  const imported = await importOlderFiles(deps)
  t.true(imported.unchanged > 100, 'the workbook’s offices are recognised by their former names')
  t.deepEqual(await readRegister(deps), register)

  const after = await readClosedYear(deps, clientOf)
  const changed = [...before].flatMap(([address, lines]) =>
    listChangedLines(lines, after.get(address) ?? [])
      .slice(0, 6)
      .map((line) => `${address} ${line}`),
  )
  t.deepEqual(changed, [])
  await runComplianceCheck(deps, {full: true})
  const unitsAfter = await readUnitsOfFinishedResults(deps)
  t.deepEqual(
    [...unitsBefore].filter(([id, unit]) => (unitsAfter.get(id) ?? unit) !== unit),
    [],
    'the result of a dated event stays with its unit',
  )
  for (const [route, reader] of Object.entries(listsOfToday))
    t.regex((await readReportLines(await clientOf(reader), route)).join(), /ปัจจุบัน|ณ วันที่ 15 พฤศจิกายน/, route)
})
