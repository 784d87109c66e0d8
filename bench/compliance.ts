// Times a full compliance check of 5,000 officials, a forecast, and the impact calculation for a changed parameter. They
// run in the background, so the only limit is on how long each holds up the pages of other people.
// Usage: `node bench/compliance.ts [officials]`

import {randomBytes} from 'node:crypto'
import {existsSync, mkdtempSync, readFileSync, rmSync} from 'node:fs'
import {join} from 'node:path'
import {pino} from 'pino'
import {createDeps} from '#app/deps.ts'
import {modules} from '#app/modules.ts'
import {type Deps, inBatches, migrate, openDatabase, readConfig, transact} from '#core'
import {requireCatalogueRule} from '#core/rules/engine'
import {fixedDateClock, newId} from '#lib'
import {compliance, findRootUnitId, runComplianceCheck} from '#modules/compliance'
import {draftRuleChange, scheduleImpactJob} from '#modules/compliance/change/change.actions.ts'
import {calculateDraftImpact} from '#modules/compliance/change/impact.actions.ts'
import {prepareComplianceCheck} from '#modules/compliance/check.ts'
import {ensureBreachForecastStored} from '#modules/compliance/forecast/make-forecast.ts'
import {buildNewOfficialRow} from '#modules/personnel/official/official-row.ts'
import {calculateRetirementDate} from '#modules/personnel/retirement/retirement.ts'
import {addDays} from '#thai'
import {freshDatabaseUrl} from '../test/support/database.ts'
import {median, reportBenchmark, reportDuration} from './ratio.ts'

const officials = Number(process.argv[2] ?? 5000)
const rounds = officials > 10_000 ? 1 : 5
const today = '2027-01-15'
const maxHoldUpMs = 50

/** Builds an official's row. About one official in twenty breaks a rule, as in a well-kept register. */
function official(keys: Deps['keys'], unitId: string, place: number) {
  const birthDate = addDays('1967-01-01', place % 12_000)
  const base = {title: 'นาย', firstName: 'สมชาย', surname: `ทดสอบ${place}`, birthDate, enteredOn: '2010-01-01'} as const
  const post = {
    positionNumber: null,
    positionTitle: null,
    positionType: 'วิชาการ',
    positionLevel: 'ชำนาญการ',
    positionSince: null,
  } as const
  const rest = {unitId, salary: null, education: null, phone: null, email: null, status: 'ปฏิบัติราชการ'} as const
  const nationalId = String(1_000_000_000_000 + place)
  const personnelType = place % 5 === 4 ? ('พนักงานราชการ' as const) : ('ข้าราชการ' as const)
  return {
    ...buildNewOfficialRow(
      keys,
      newId(),
      {nationalId, ...base, personnelType, ...post, ...rest},
      '2027-01-15T00:00:00.000Z',
    ),
    retiresOn: place % 40 === 0 ? null : calculateRetirementDate(birthDate, 60),
    onProbationSince: place % 50 < 2 ? addDays(today, -(place % 300)) : null,
    probationEvaluations: place % 3,
    absentSince: place % 200 === 0 ? addDays(today, -20) : null,
    absenceExcused: 0,
    noDisciplinaryCase: 1,
  }
}

async function fill({db, keys}: Deps) {
  const units = Array.from({length: 50}, () => newId())
  const root = units[0] ?? ''
  for (const id of units)
    await db
      .insertInto('unit')
      .values({
        id,
        name: id,
        abbreviation: null,
        parentId: id === root ? null : root,
        reportsToId: id === root ? null : root,
        provinceId: root,
        ministry: 'x',
        kind: 'agency',
        openedOn: null,
        closedOn: null,
        version: 1,
      })
      .execute()
  const rows = Array.from({length: officials}, (_, place) => official(keys, units[place % 50] ?? root, place))
  await inBatches(rows, (batch) => db.insertInto('official').values(batch).execute())
}

const schedstatPath = '/proc/thread-self/schedstat'

/**
 * Milliseconds for which this thread was ready to run but had no processor, because the machine was busy with other
 * work.
 */
const runQueueWaitMs = (): number =>
  existsSync(schedstatPath) ? Number(readFileSync(schedstatPath, 'utf8').split(' ')[1]) / 1e6 : 0

/** The longest time the event loop was blocked while something ran. */
async function longestEventLoopBlock(work: () => Promise<unknown>): Promise<number> {
  const now = () => performance.now() - runQueueWaitMs()
  let longest = 0
  let last = now()
  let running = true
  const turn = () => {
    const at = now()
    longest = Math.max(longest, at - last)
    last = at
    if (running) setImmediate(turn)
  }
  setImmediate(turn)
  await work()
  running = false
  return longest
}

const changedRule = 'civil-service/probation-evaluated'

async function impactOfChange(deps: Deps): Promise<() => Promise<void>> {
  const {caller, catalogue} = await prepareComplianceCheck(deps, {})
  const {title, remedy} = requireCatalogueRule(catalogue, changedRule)
  const unitId = (await findRootUnitId(deps.db)) ?? ''
  const edit = {kind: 'numbers', numbers: {months: 5}, title, remedy} as const
  const draft = {unitId, ruleId: changedRule, edit, fromDay: '2026-01-01', reason: '', typed: {path: '', values: {}}}
  const id = await transact(deps, caller, (tx) => draftRuleChange(tx, deps, {...draft, keeper: 'hr-head'}))
  return async () => {
    await transact(deps, caller, (tx) => scheduleImpactJob(tx, id))
    await calculateDraftImpact(deps, id)
  }
}

/** Reports how long a job takes and how long it holds up the event loop. `prepare` runs before each round. */
async function measureJob(name: string, job: () => Promise<unknown>, prepare?: () => Promise<unknown>): Promise<void> {
  const durations: number[] = []
  const holdUps: number[] = []
  for (let round = 0; round < rounds; round++) {
    await prepare?.()
    const start = performance.now()
    holdUps.push(await longestEventLoopBlock(job))
    durations.push(performance.now() - start)
  }
  reportDuration(name, median(durations))
  reportBenchmark({
    name: `the longest hold-up in ${name}, ms`,
    ratio: median(holdUps),
    limit: maxHoldUpMs,
    atLeast: false,
    detail: `once ${Math.round(Math.max(...holdUps))} ms`,
  })
}

const folder = mkdtempSync(join(process.cwd(), 'data-bench-'))
const file = join(folder, 'bench.db')
const db = openDatabase(process.env.TEST_DATABASE_SERVER ? await freshDatabaseUrl() : `sqlite:${file}`)
try {
  await migrate(db)
  const keys = {field: randomBytes(32), index: randomBytes(32), file: randomBytes(32)}
  // The other modules contribute only the record types that the compliance rules check, so that their event listeners
  // do not affect the timing.
  const judging = modules.map(({name, ruleSubjects = []}) =>
    name === compliance.name ? compliance : {name, ruleSubjects},
  )
  const config = readConfig({DATA_DIR: folder, LOG_LEVEL: 'silent'}, {demo: false})
  const deps = createDeps(config, judging, {db, keys, log: pino({level: 'silent'}), clock: fixedDateClock(today)})
  await fill(deps)
  const check = () => runComplianceCheck(deps, {full: true})
  await check()
  await measureJob('a first full check', check, () => db.deleteFrom('ruleResult').execute())
  await measureJob('a full check that finds nothing new', check)
  await measureJob(
    'a forecast of 90 days',
    () => ensureBreachForecastStored(deps),
    () => db.updateTable('checkState').set({forecastOn: null}).execute(),
  )
  await measureJob('the impact of a changed parameter', await impactOfChange(deps))
} finally {
  await db.destroy()
  rmSync(folder, {recursive: true, force: true})
}
