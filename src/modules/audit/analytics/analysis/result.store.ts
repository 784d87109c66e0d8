// Stores ledger test results and loads the default test parameters. Anyone who may read a ledger may read its results.
import {sql} from 'kysely'
import {columnContains, type Reader, type Writer, withEvents} from '#core'
import {type JobProgress, loadJobProgress} from '#services/jobs'
import {holidayCalendar, readSetting} from '#services/settings'
import {addDays, type Day, dayFromParts, fiscalYearEnd, fiscalYearOf, fiscalYearStart, yearOf} from '#thai'
import {selectLedgerRows} from '../ledger/ledger.store.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import type {LedgerTestDefaults} from './book.ts'
import type {LedgerFindingTable, LedgerResultTable} from './tables.ts'

export const ledgerResultRows = withEvents('ledgerResult', {
  subject: 'Ledger',
  of: 'ledgerId',
  event: 'audit.analysis',
  own: ['recordedAt', 'recordedByName'],
  // The columns are not logged, because a single event describes all tests of a run.
  unlogged: 'all',
})

export type LedgerResultOverview = Omit<LedgerResultTable, 'hits' | 'packedHits'>

/** Lists a ledger's results without their hits, newest first. */
export const listLedgerResults = (db: Reader, ledgerId: string): Promise<LedgerResultOverview[]> =>
  db
    .selectFrom('ledgerResult')
    .select(['id', 'ledgerId', 'unitId', 'kind', 'parameters', 'jobId', 'hitCount', 'rowCount', 'amount', 'summary'])
    .select(['coverage', 'recordedAt', 'recordedByName'])
    .where('ledgerId', '=', ledgerId)
    .orderBy('id', 'desc')
    .execute()

export const ledgerResultsByIds = async (db: Reader, ids: readonly string[]): Promise<LedgerResultTable[]> =>
  ids.length === 0 ? [] : db.selectFrom('ledgerResult').selectAll().where('id', 'in', ids).execute()

export const listResultsWithoutCoverage = (db: Reader) =>
  db
    .selectFrom('ledgerResult')
    .select(['id', 'ledgerId', 'kind', 'parameters'])
    .where('hitCount', 'is not', null)
    .where('coverage', 'is', null)
    .execute()

/** Returns the progress of a pending result's job, or null once the result is complete. */
export async function loadResultProgress(
  db: Reader,
  result: LedgerResultOverview | undefined,
): Promise<JobProgress | null> {
  if (!result || result.hitCount !== null) return null
  // Old jobs are deleted, so a missing job counts as failed.
  return (await loadJobProgress(db, result.jobId ?? '')) ?? {state: 'failed', percent: 0, said: null, error: null}
}

/** Lists the working papers to which a result is attached, ordered by reference. */
export const listWorkingPapersCitingResult = (db: Reader, engagementId: string, resultId: string) =>
  db
    .selectFrom('workingPaper')
    .select(['id', 'engagementId', 'reference', 'title'])
    .where('engagementId', '=', engagementId)
    .where(columnContains(sql.ref('ledgerResults'), resultId))
    .orderBy('referenceKey')
    .execute()

export const listWorkingPaperOptions = (db: Reader, engagementId: string) =>
  db
    .selectFrom('workingPaper')
    .select(['id', 'reference', 'title', 'state'])
    .where('engagementId', '=', engagementId)
    .orderBy('referenceKey')
    .execute()

const selectActiveFindings = (db: Reader) =>
  db
    .selectFrom('ledgerFinding')
    .innerJoin('finding', 'finding.id', 'ledgerFinding.findingId')
    .select(['finding.id', 'finding.number', 'ledgerFinding.hit', 'ledgerFinding.line'])
    .where('finding.state', '<>', 'withdrawn')
    .orderBy('finding.number')

/** The findings that were drafted from a result and not withdrawn. */
export const listFindingsDraftedFromResult = (db: Reader, resultId: string) =>
  selectActiveFindings(db).where('resultId', '=', resultId).where('ledgerFinding.line', 'is', null).execute()

/** Lists the findings drafted from any of a ledger's results or from its ranking, except withdrawn findings. */
export const listFindingsDraftedFromLedger = (db: Reader, ledgerId: string) =>
  selectActiveFindings(db)
    .innerJoin('ledgerResult', 'ledgerResult.id', 'ledgerFinding.resultId')
    .where('ledgerResult.ledgerId', '=', ledgerId)
    .select('resultId')
    .execute()

export const findLedgerFinding = (db: Reader, findingId: string) =>
  db.selectFrom('ledgerFinding').selectAll().where('findingId', '=', findingId).executeTakeFirst()

export const insertLedgerFinding = (db: Writer, row: LedgerFindingTable) =>
  db.insertInto('ledgerFinding').values(row).execute()

/** Loads the values from which a ledger's default test parameters are taken. */
export async function loadLedgerTestDefaults(db: Reader, ledger: LedgerTable, today: Day): Promise<LedgerTestDefaults> {
  const year = fiscalYearOf((await findMedianDate(db, ledger)) ?? today)
  return {
    limit: (await readSetting(db, 'audit.procurementLimit', today)) * 100,
    from: fiscalYearStart(year),
    to: fiscalYearEnd(year),
    asOf: ledger.confirmedOn ?? today,
    ...(await holidaysWithin(db, ledger.firstDay ?? today, ledger.lastDay ?? today)),
  }
}

const dateSampleSize = 51

/** Returns the median date of rows sampled evenly across the ledger. A few mistyped dates do not affect the median. */
async function findMedianDate(db: Reader, {id, rowCount}: LedgerTable): Promise<Day | undefined> {
  const lines = Array.from(
    {length: dateSampleSize},
    (_, step) => Math.floor((step * (rowCount ?? 0)) / dateSampleSize) + 1,
  )
  const days = (await selectLedgerRows(db, id, lines)).flatMap(({day}) => day ?? []).sort()
  return days[days.length >> 1]
}

async function holidaysWithin(
  db: Reader,
  first: Day,
  last: Day,
): Promise<Pick<LedgerTestDefaults, 'holidays' | 'years'>> {
  const calendar = await holidayCalendar(db)
  const all = Array.from({length: yearOf(last) - yearOf(first) + 1}, (_, step) => yearOf(first) + step)
  const years = all.filter((year) => calendar.covers(dayFromParts(year, 1, 1)))
  const holidays: LedgerTestDefaults['holidays'] = {}
  for (const year of years)
    for (let day = dayFromParts(year, 1, 1); yearOf(day) === year; day = addDays(day, 1)) {
      const name = calendar.holiday(day)
      if (name !== null) holidays[day] = name
    }
  return {holidays, years}
}
