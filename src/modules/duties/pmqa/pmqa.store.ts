import {type Reader, type RecordBatchSelector, readBatch, translator, withEvents} from '#core'
import {readJson} from '#lib'
import {leftServiceStatus} from '#modules/personnel'
import {compareThaiText} from '#thai'
import {dutyById, findDutyYear} from '../duty.store.ts'
import {type DutyTable, dutyItemSubject, dutySubject} from '../duty.ts'
import {evaluatePmqaYear, type PmqaYear} from './evaluation.ts'
import type {PmqaStaffCount} from './pmqa.ts'
import {formatPmqaScore} from './score.ts'
import type {ManualPmqaTotals} from './score-basis.ts'

const thai = translator('th')

function describeTotals(json: string): string[] {
  const {overall, categories} = readJson<ManualPmqaTotals>(json)
  return [
    formatPmqaScore(overall),
    ...Object.entries(categories).map(
      ([number, score]) => `${thai('pmqa.category')} ${number}: ${formatPmqaScore(score)}`,
    ),
  ]
}

export const pmqaAssessments = withEvents('pmqaAssessment', {
  subject: dutySubject,
  of: 'dutyId',
  event: 'duties.duty',
  say: {
    staff: (json) => readJson(json).reduce((all, {count}) => all + count, 0),
    ownTotals: describeTotals,
    assessorTotals: describeTotals,
    assessorScores: (json) =>
      Object.entries(readJson<Record<string, number>>(json)).map(
        ([code, score]) => `${code}: ${formatPmqaScore(score)}`,
      ),
  },
  // Not logged as columns: the event type implies the state, and the actions log the score and indicator as readable
  // text.
  unlogged: ['state', 'marks', 'indicatorId'],
})

export const pmqaAnswers = withEvents('pmqaAnswer', {
  subject: dutyItemSubject,
  of: 'itemId',
  event: 'duties.item',
  as: {outcome: 'reached'},
  say: {
    ties: (json) => readJson(json).map((part) => thai(`duty.field.${part}`)),
    claims: (json) =>
      Object.entries(readJson(json)).map(([point, by]) => (by ? point : `${point} (${thai('pmqa.bare')})`)),
  },
  unlogged: ['dutyId'],
})

/** Loads the PMQA data and scores of these duty years, in four queries regardless of the number of years. */
export async function loadPmqaYears(db: Reader, years: readonly DutyTable[]): Promise<PmqaYear[]> {
  if (years.length === 0) return []
  const ids = years.map(({id}) => id)
  const [assessed, items, answered, evidence] = await Promise.all([
    db.selectFrom('pmqaAssessment').selectAll().where('dutyId', 'in', ids).execute(),
    db.selectFrom('dutyItem').selectAll().where('dutyId', 'in', ids).orderBy('position').execute(),
    db.selectFrom('pmqaAnswer').selectAll().where('dutyId', 'in', ids).execute(),
    db
      .selectFrom('dutyEvidence')
      .selectAll()
      .where('dutyId', 'in', ids)
      .where('withdrawnOn', 'is', null)
      .orderBy('id')
      .execute(),
  ])
  return years.map((duty) => {
    const own = <Row extends {dutyId: string}>(rows: Row[]) => rows.filter(({dutyId}) => dutyId === duty.id)
    const rows = {assessment: own(assessed)[0], items: own(items), answers: own(answered), evidence: own(evidence)}
    return evaluatePmqaYear(duty, rows)
  })
}

export const loadPmqaYear = async (db: Reader, duty: DutyTable) => (await loadPmqaYears(db, [duty]))[0] as PmqaYear

export const loadPmqaYearById = async (db: Reader, dutyId: string) => loadPmqaYear(db, await dutyById(db, dutyId))

/** Loads the PMQA data of a fiscal year and of the previous year. A year that was not opened is undefined. */
export async function loadPmqaYearAndPrevious(db: Reader, unitId: string, fiscalYear: number) {
  const years = await Promise.all([fiscalYear, fiscalYear - 1].map((year) => findDutyYear(db, unitId, 'pmqa', year)))
  const all = await loadPmqaYears(
    db,
    years.filter((year) => year !== undefined),
  )
  return years.map((year) => all.find(({duty}) => duty === year))
}

export function loadPmqaYearsForRuleCheck(db: Reader, which: RecordBatchSelector) {
  const rows = db.selectFrom('duty').selectAll().where('kind', '=', 'pmqa').where('destroyedOn', 'is', null)
  return readBatch(rows, 'id', which)
}

export async function listPmqaDutyIdsByItems(db: Reader, ids: string[]): Promise<string[]> {
  const rows = db.selectFrom('dutyItem').select('dutyId').distinct().where('kind', '=', 'pmqa')
  return (await rows.where('id', 'in', ids).execute()).map(({dutyId}) => dutyId)
}

/** Counts the province's current staff by staff category and level. */
export async function countStaffByLevel(db: Reader, provinceId: string): Promise<PmqaStaffCount[]> {
  const columns = ['personnelType', 'positionType', 'positionLevel'] as const
  const rows = await db
    .selectFrom('official')
    .select(columns)
    .select(({fn}) => fn.countAll<number>().as('count'))
    .where('unitId', 'in', db.selectFrom('unit').select('id').where('provinceId', '=', provinceId))
    .where('status', '<>', leftServiceStatus)
    .groupBy(columns)
    .execute()
  return rows
    .map((row) => ({
      kind: row.personnelType,
      level: `${row.positionType ?? ''} ${row.positionLevel ?? ''}`.trim(),
      count: Number(row.count),
    }))
    .sort((one, other) => compareThaiText(one.kind, other.kind) || compareThaiText(one.level, other.level))
}

export const loadPmqaDates = (db: Reader, dutyIds: string[]) =>
  db
    .selectFrom('pmqaAssessment')
    .select(['dutyId as id', 'approvedOn', 'submittedOn', 'firstSubmittedOn', 'assessedOn'])
    .where('dutyId', 'in', dutyIds)
    .execute()
