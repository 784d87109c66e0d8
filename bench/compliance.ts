// Compares a full compliance check of 5,000 officials with two baselines: the rules engine evaluating the same facts in
// memory, and only reading the facts and inserting the result rows. Also compares a forecast, and the impact
// calculation for a changed parameter, with a check.
// Usage: `node bench/compliance.ts [officials]`

import {randomBytes} from 'node:crypto'
import {existsSync, mkdtempSync, readFileSync, rmSync} from 'node:fs'
import {join} from 'node:path'
import {DatabaseSync} from 'node:sqlite'
import {pino} from 'pino'
import {createDeps} from '#app/deps.ts'
import {modules} from '#app/modules.ts'
import {type Database, type Deps, inBatches, isDatabaseServer, migrate, openDatabase, readConfig, transact} from '#core'
import {listRulePeriods, parseSubjectFacts, requireCatalogueRule} from '#core/rules/engine'
import {evaluateWithJsonRulesEngine} from '#core/rules/engine/evaluate.ts'
import {fixedDateClock, newId} from '#lib'
import {compliance, findRootUnitId, runComplianceCheck} from '#modules/compliance'
import {currentRuleCatalogue, listRulesOfSubject} from '#modules/compliance/catalogue.ts'
import {draftRuleChange, scheduleImpactJob} from '#modules/compliance/change/change.actions.ts'
import {calculateDraftImpact} from '#modules/compliance/change/impact.actions.ts'
import {prepareComplianceCheck} from '#modules/compliance/check.ts'
import {ensureBreachForecastStored} from '#modules/compliance/forecast/make-forecast.ts'
import {officialRuleSubject} from '#modules/personnel/facts.ts'
import {buildNewOfficialRow} from '#modules/personnel/official/official-row.ts'
import {calculateRetirementDate} from '#modules/personnel/retirement/retirement.ts'
import {holidayCalendar} from '#services/settings'
import {addDays} from '#thai'
import {freshDatabaseUrl} from '../test/support/database.ts'
import {median, reportBenchmark} from './ratio.ts'

const officials = Number(process.argv[2] ?? 5000)
const rounds = officials > 10_000 ? 1 : 5
const today = '2027-01-15'
const longestBlock = 50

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

/** The facts of every official, read as a check reads them. */
async function allFacts(deps: Deps): Promise<{id: string; facts: unknown}[]> {
  const all: {id: string; facts: unknown}[] = []
  for (let after: string | null = null; ; ) {
    const some = await officialRuleSubject.facts(deps, {after, limit: 250})
    all.push(...some)
    after = some.at(-1)?.id ?? null
    if (some.length < 250) return all
  }
}

/** The in-memory baseline: evaluates all compliance rules on already loaded data, without any database access. */
async function engineAlone(deps: Deps): Promise<() => Promise<void>> {
  const {subject} = officialRuleSubject
  const calendar = await holidayCalendar(deps.db)
  const judgings = listRulesOfSubject(currentRuleCatalogue(deps), officialRuleSubject).map((rule) => ({
    rule,
    periods: listRulePeriods(rule, []),
  }))
  const read = (await allFacts(deps)).flatMap(({facts}) => {
    const known = parseSubjectFacts(subject, facts, today)
    return known.ok ? [known.facts] : []
  })
  return async () => {
    for (const facts of read)
      for (const {rule, periods} of judgings)
        await evaluateWithJsonRulesEngine(rule, periods, {asOf: today, calendar, facts})
  }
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

type Results = Database['ruleResult'][]

/** The SQLite baseline: inserts and deletes the result rows directly, without any application code. */
function sqliteBaseline(file: string, rows: Results) {
  const bare = new DatabaseSync(file)
  bare.exec('pragma synchronous = full; pragma cache_size = -16000')
  const columns = bare
    .prepare('pragma table_info(rule_result)')
    .all()
    .map(({name}) => String(name))
  const insert = bare.prepare(`insert into rule_result (${columns}) values (${columns.map(() => '?')})`)
  const fields = columns.map((name) => name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase()))
  const values = rows.map((row) => fields.map((field) => row[field as keyof typeof row]))
  return {
    insert() {
      for (let from = 0; from < values.length; from += 1000) {
        bare.exec('begin immediate')
        for (const row of values.slice(from, from + 1000)) insert.run(...row)
        bare.exec('commit')
      }
    },
    clear: () => bare.exec('delete from rule_result; pragma wal_checkpoint(truncate)'),
    close: () => bare.close(),
  }
}

const serverBaseline = (db: Deps['db'], rows: Results) => ({
  insert: () => inBatches(rows, (batch) => db.insertInto('ruleResult').values(batch).execute()),
  clear: () => db.deleteFrom('ruleResult').execute(),
  close() {},
})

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
  await runComplianceCheck(deps, {full: true})
  const rows = await db.selectFrom('ruleResult').selectAll().execute()
  const bare = isDatabaseServer(db) ? serverBaseline(db, rows) : sqliteBaseline(file, rows)
  const plainly = async () => {
    await allFacts(deps)
    await bare.insert()
  }
  const check = () => runComplianceCheck(deps, {full: true})
  const judgeAll = await engineAlone(deps)
  const timed = async (act: () => Promise<unknown>, clear: boolean) => {
    if (clear) await bare.clear()
    const start = performance.now()
    await act()
    return performance.now() - start
  }

  const first: number[] = []
  const again: number[] = []
  const limit: number[] = []
  const engine: number[] = []
  const holdUps: number[] = []
  for (let round = 0; round < rounds; round++) {
    limit.push(await timed(plainly, true))
    first.push(await timed(check, true))
    again.push(await timed(check, false))
    engine.push(await timed(judgeAll, false))
    holdUps.push(await longestEventLoopBlock(check))
  }
  bare.close()
  const ms = (times: number[]) => `${Math.round(median(times))} ms`
  reportBenchmark({
    name: 'a full check / the engine alone judging the same facts in memory',
    ratio: median(again.map((time, round) => time / (engine[round] ?? Number.NaN))),
    limit: 1.3,
    atLeast: false,
    detail: `${ms(again)} against ${ms(engine)}`,
  })
  reportBenchmark({
    name: 'a first full check with its results / reading the facts and inserting the rows',
    ratio: median(first.map((time, round) => time / (limit[round] ?? Number.NaN))),
    limit: 3,
    atLeast: false,
    detail: `${ms(first)} against ${ms(limit)}, ${officials} officials, ${rows.length} results`,
  })
  reportBenchmark({
    name: 'a full check that finds nothing new / reading the facts and inserting the rows',
    ratio: median(again.map((time, round) => time / (limit[round] ?? Number.NaN))),
    limit: 1.5,
    atLeast: false,
    detail: `${ms(again)} against ${ms(limit)}`,
  })
  reportBenchmark({
    name: 'longest hold-up of the event loop in a check / 50 ms',
    ratio: median(holdUps) / longestBlock,
    limit: 1,
    atLeast: false,
    detail: `${Math.round(median(holdUps))} ms, once ${Math.round(Math.max(...holdUps))} ms`,
  })
  const forecast = async () => {
    await db.updateTable('checkState').set({forecastOn: null}).execute()
    await ensureBreachForecastStored(deps)
  }
  const pairs = [
    ['a forecast of 90 days / a full check that finds nothing new', forecast, check, 2],
    [
      'an impact / a check of that rule',
      await impactOfChange(deps),
      () => runComplianceCheck(deps, {full: true, rule: changedRule}),
      1,
    ],
  ] as const
  for (const [name, work, yardstick, limit] of pairs) {
    const times: number[] = []
    const against: number[] = []
    for (let round = 0; round < rounds; round++) {
      times.push(await timed(work, false))
      against.push(await timed(yardstick, false))
    }
    const detail = `${ms(times)} against ${ms(against)}, longest hold-up ${ms([await longestEventLoopBlock(work)])}`
    reportBenchmark({name, ratio: median(times) / median(against), limit, atLeast: false, detail})
  }
} finally {
  await db.destroy()
  rmSync(folder, {recursive: true, force: true})
}
