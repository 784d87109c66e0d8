import {
  type Deps,
  preventIndexUse,
  type Reader,
  type RecordBatchSelector,
  type RecordedEvent,
  readInBatches,
  translator,
} from '#core'
import type {Facts, RuleRecord} from '#core/rules'
import {loadAppraisalRoundsEndingOn} from '#modules/performance'
import {isJobDueOrRunning} from '#services/jobs'
import {type Day, fullName} from '#thai'
import {findOfficialsToRecheck, mayEventAffectSalaryResults} from '../amendment/amendment.store.ts'
import {loadSalaryLaw} from '../law.ts'
import {
  countUnsentLetters,
  listIssuedSalaryLetters,
  type SalaryLineWithNames,
  selectLinesWithNames,
} from '../line/line.store.ts'
import {mergeSalaryEligibilityData, toEligibilityRuleFacts} from '../line/line.ts'
import {belongsInProvincialSalaryOrder} from '../order/order.ts'
import {loadCurrentSalaryFactsLookup} from '../order/recalculate.ts'
import {toIncreaseAmounts} from '../pool/pool.ts'
import {listSalaryPoolsWithTotals} from '../round/read-round.ts'
import {isEmployeeRound, roundName, salaryRecheckJobName, salaryRoundDates} from '../round/round.ts'
import {findSalaryTableOn} from '../table/salary-table.store.ts'
import {findSalaryBase, parseSalaryBases, type SalaryBasesAndCeilings} from '../table/salary-table.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {listSalaryLetterObligations, salaryResultNotificationRuleId} from './letter-occurrences.ts'

const t = translator('th')

const settledRounds = (db: Reader) =>
  db
    .selectFrom('salaryRound')
    .selectAll()
    .where((where) => where.or([where('state', '<>', 'open'), where('orderedOn', 'is not', null)]))
    .orderBy('id')

const inBaht = (amounts: Record<string, number | null | undefined>): Facts =>
  Object.fromEntries(
    Object.entries(amounts).flatMap(([name, satang]) => (satang == null ? [] : [[name, satang / 100]])),
  )

function lineFacts(
  line: SalaryLineWithNames,
  round: SalaryRoundTable,
  bases: SalaryBasesAndCeilings | undefined,
): Facts {
  const now = mergeSalaryEligibilityData(line, round)
  // The leave total that an agency reports cannot be lower than the sum of the approved leave forms. If it is, the sum
  // of the forms is used.
  for (const {figure, recorded} of now.leaveContradictions ?? []) if (figure !== 'daysAway') now[figure] = recorded
  const {base, ceiling} = line
  // Until the increase is ordered, use the starting salary stored on the line instead of the personnel file's. It may
  // include an amendment to an earlier salary round that has not reached the file yet.
  const salary = line.state === 'ordered' ? (now.salary ?? line.salary) : line.salary
  const {percent, raised, specialPay} = toIncreaseAmounts(line)
  const after = line.salary === null ? null : line.salary + raised
  const conditions = {
    ...toEligibilityRuleFacts(now, round),
    ...inBaht({percent, raised}),
    effectiveOn: round.effectiveOn,
  }
  if (isEmployeeRound(round))
    return {...conditions, ...inBaht({wageBefore: salary, groupMaximum: ceiling, wageAfter: after})}
  const inTable = bases && salary !== null ? findSalaryBase(bases, now, salary) : null
  return {
    ...conditions,
    ...inBaht({base, ceiling, specialPay, salaryBefore: salary, salaryAfter: after}),
    ...inBaht({baseInTable: inTable?.base, ceilingInTable: inTable?.ceiling}),
    retires: line.retires === 1,
  }
}

/**
 * Replaces each salary line's snapshot of the official's records with current data, in memory. Unless `reloadsAll` is
 * set, only drafts and the lines that the `salary.recheck` job has flagged are reloaded. That job has found the others
 * unchanged.
 */
async function refreshRecords(
  db: Reader,
  round: SalaryRoundTable,
  lines: SalaryLineWithNames[],
  reloadsAll: boolean,
): Promise<void> {
  const stale = lines.filter(
    ({roundId, state, toAmend}) => roundId === round.id && (reloadsAll || state === 'drafted' || toAmend !== null),
  )
  if (stale.length === 0) return
  const currentRecord = await loadCurrentSalaryFactsLookup(db, round, stale)
  for (const line of stale) line.recorded = currentRecord(line)
}

export async function loadLineRuleRecords(
  {db}: Deps,
  staffKind: string,
  which: RecordBatchSelector,
): Promise<RuleRecord[]> {
  const rounds = await settledRounds(db).where('staffKind', '=', staffKind).execute()
  if (rounds.length === 0) return []
  const idsOfRounds = rounds.map(({id}) => id)
  const query = selectLinesWithNames(db)
    // Keep the database from using the index on `roundId`. With that index, it would read and sort all salary lines of
    // these rounds again for every batch.
    .where(({eb, and}) =>
      preventIndexUse(and([eb('roundId', 'in', idsOfRounds), eb('salaryLine.state', 'in', ['drafted', 'ordered'])])),
    )
    .orderBy('salaryLine.id')
  const lines: SalaryLineWithNames[] =
    'ids' in which
      ? await readInBatches(which.ids, (batch) => query.where('salaryLine.id', 'in', batch))
      : await query
          .where('salaryLine.id', '>', which.after ?? '')
          .limit(which.limit)
          .execute()
  // After a change, the flags are out of date until the job that sets them has run.
  const reloadsAll = 'ids' in which && lines.length > 0 && (await isJobDueOrRunning(db, salaryRecheckJobName))
  for (const round of rounds) await refreshRecords(db, round, lines, reloadsAll)
  const tables = new Map<string, SalaryBasesAndCeilings | undefined>()
  for (const {id, unitId, effectiveOn} of rounds.filter((round) => lines.some(({roundId}) => roundId === round.id))) {
    const table = await findSalaryTableOn(db, unitId, effectiveOn)
    tables.set(id, table && parseSalaryBases(table))
  }
  return lines.flatMap((line) => {
    const round = rounds.find(({id}) => id === line.roundId)
    if (!round) return []
    // An amendment can remove an official from the salary round. Their line is then checked as an increase of zero
    // percent.
    const facts = belongsInProvincialSalaryOrder(line) ? lineFacts(line, round, tables.get(round.id)) : {percent: 0}
    // The province is responsible for ordering the increase, wherever the official works.
    const owedBy = {unitId: round.unitId}
    return {id: line.id, unitId: line.unitId, owedBy, label: `${fullName(line)} ${roundName(round, t)}`, facts}
  })
}

export async function loadRoundRuleRecords(
  deps: Deps,
  which: RecordBatchSelector,
  on: Day | null = null,
): Promise<RuleRecord[]> {
  const {db} = deps
  const all = await settledRounds(db).execute()
  const rounds =
    'ids' in which
      ? all.filter(({id}) => which.ids.includes(id))
      : all.filter(({id}) => id > (which.after ?? '')).slice(0, which.limit)
  const records: RuleRecord[] = []
  for (const round of rounds) {
    const pools = await listSalaryPoolsWithTotals(db, round.id, await loadSalaryLaw(deps, db, round))
    // Calculate the percentage of payroll that each budget pool spends on increases. Every pool must stay within its
    // own budget, so the rule checks the highest percentage.
    const used = pools.map(({totals: {used, payroll}}) => (payroll === 0 ? 0 : Math.ceil((used * 1e6) / payroll) / 1e4))
    const {main} = await loadAppraisalRoundsEndingOn(db, round.unitId, round.staffKind, salaryRoundDates(round).to)
    const {publishedOn} = round
    // The date on which the names of the top-rated officials were published. It normally comes from the appraisal
    // round. If that round has no results, the names were published with the salary percentages, so use the salary
    // round's date. Do the same if the appraisal round has been destroyed.
    const namesOn = main?.toldOn && !main.destroyedOn ? main.namesPublishedOn : publishedOn
    const facts = {
      effectiveOn: round.effectiveOn,
      personnelType: round.staffKind,
      budgetPercentUsed: Math.max(0, ...used),
      orderedOn: round.orderedOn,
      resultsPublishedOn: publishedOn && namesOn && (publishedOn > namesOn ? publishedOn : namesOn),
      lettersUnsent: await countUnsentLetters(db, round.id),
    }
    const letters = isEmployeeRound(round) ? [] : await listIssuedSalaryLetters(db, round.id)
    const occurrences = {[salaryResultNotificationRuleId]: listSalaryLetterObligations(letters, on)}
    records.push({id: round.id, unitId: round.unitId, label: roundName(round, t), facts, occurrences})
  }
  return records
}

const subjectIdsOfEvents = (events: readonly RecordedEvent[], types: readonly string[]) =>
  events.filter(({type}) => types.some((each) => type === `salary.${each}`)).map(({subjectId}) => subjectId)

/**
 * Finds the IDs of the salary lines (one official's increase each) that need a new compliance check after these events.
 * A line is affected if its order or the official's records may have changed.
 */
export async function findAffectedLineIds(
  db: Reader,
  staffKind: string,
  events: readonly RecordedEvent[],
): Promise<string[]> {
  const reordered = subjectIdsOfEvents(events, ['round.settled', 'round.reopened', 'round.followed'])
  const rechecked = subjectIdsOfEvents(events, ['round.rechecked'])
  const corrections = events.filter((event) => event.subject !== 'SalaryRound' && mayEventAffectSalaryResults(event))
  if (reordered.length + rechecked.length + corrections.length === 0) return []
  const rounds = await db.selectFrom('salaryRound').select('id').where('staffKind', '=', staffKind).execute()
  if (rounds.length === 0) return []
  const lines = db
    .selectFrom('salaryLine')
    .select('id')
    .where(
      'roundId',
      'in',
      rounds.map(({id}) => id),
    )
  const judged = lines.where('state', 'in', ['drafted', 'ordered'])
  const officialIds = corrections.length > 0 ? await findOfficialsToRecheck(db, corrections) : []
  const rows = [
    await readInBatches(reordered, (batch) => lines.where('roundId', 'in', batch)),
    await readInBatches(rechecked, (batch) => judged.where('roundId', 'in', batch).where('toAmend', 'in', [0, 1])),
    await (officialIds
      ? readInBatches(officialIds, (batch) => judged.where('officialId', 'in', batch))
      : judged.execute()),
  ]
  return rows.flat().map(({id}) => id)
}

export async function findAffectedRoundIds(db: Reader, events: readonly RecordedEvent[]): Promise<string[]> {
  const own = events.filter(({subject}) => subject === 'SalaryRound').map(({subjectId}) => subjectId)
  const isNamed = events.some(({type}) => type.endsWith('.names-published'))
  return [...own, ...(isNamed ? await settledRounds(db).execute() : []).map(({id}) => id)]
}
