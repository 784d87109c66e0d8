import {type Batch, type Deps, type Reader, readBatch, readInBatches} from '#core'
import {fullBatch, type RuleRecord, type RuleSubject, type TurningDay} from '#core/rules'
import {idsOf} from '#lib'
import {type Day, fullName} from '#thai'
import {standingOn} from './official/moment/moment.store.ts'
import {officialPath} from './official/official.ts'
import {readableNationalId} from './official/official-row.ts'
import {leftService} from './official/official-status.ts'
import {pastCircumstances} from './official/rule-subject/rule-subject.past.store.ts'
import {type CircumstancesThen, circumstancesOn, official} from './official/rule-subject/rule-subject.ts'

const columns = [
  'id',
  'title',
  'firstName',
  'surname',
  'unitId',
  'nationalIdSealed',
  'birthDate',
  'retiresOn',
  'personnelType',
  'positionType',
  'positionLevel',
  'onProbationSince',
  'probationEvaluations',
  'probationExtended',
  'probationExtendedAgain',
  'absentSince',
  'absenceExcused',
  'disciplinaryCaseOpenedOn',
  'enteredOn',
  'status',
] as const

const everybody = (db: Reader) => db.selectFrom('official').select(columns)

/** Officials who have left service are no longer judged. */
const inService = (db: Reader) => everybody(db).where('status', '<>', leftService)

type RowOfToday = Awaited<ReturnType<ReturnType<typeof inService>['execute']>>[number]

/** For a past day, some values may not be known. */
type Row = Omit<RowOfToday, keyof CircumstancesThen> & CircumstancesThen

async function rowsOf(db: Reader, which: Batch, from: typeof inService): Promise<RowOfToday[]> {
  if (!('ids' in which)) return readBatch(from(db), 'id', which)
  return readInBatches(which.ids, (ids) => from(db).where('id', 'in', ids))
}

/** Those who were in service on another day, with their postings of that time. */
const rowsOn = (db: Reader, which: Batch, day: Day): Promise<Row[]> =>
  fullBatch(
    which,
    (some) => rowsOf(db, some, everybody),
    (rows) => servingOn(db, rows, day),
  )

/** The birth date and the retirement day are the same on every day, so a correction applies to past days as well. */
async function servingOn(db: Reader, rows: RowOfToday[], day: Day): Promise<Row[]> {
  const serving = (await standingOn(db, rows, day)).filter(({status}) => status !== leftService)
  const ids = idsOf(serving)
  const past = await pastCircumstances(db, ids)
  return serving.map((row) => {
    const known = past.get(row.id)
    return known ? {...row, ...circumstancesOn(known, row, day)} : row
  })
}

/**
 * A null day means that it has not happened, and a null type or level that there is none (rules.md 2, null). Other
 * facts are left out if they are not known: whether an absence is excused, a national id whose key is lost, and the
 * number of evaluations on a past day.
 */
const factsOf = (row: Row, keys: Deps['keys']): RuleRecord => ({
  id: row.id,
  label: fullName(row),
  unitId: row.unitId,
  facts: {
    ...nationalIdFact(row, keys),
    birthDate: row.birthDate,
    retiresOn: row.retiresOn,
    personnelType: row.personnelType,
    positionType: row.positionType,
    positionLevel: row.positionLevel,
    onProbationSince: row.onProbationSince,
    ...(row.probationEvaluations === null ? {} : {probationEvaluations: row.probationEvaluations}),
    ...(row.probationExtended === null ? {} : {probationExtended: row.probationExtended === 1}),
    probationExtendedAgain: row.probationExtendedAgain === 1,
    absentSince: row.absentSince,
    ...(row.absenceExcused === null ? {} : {absenceExcused: row.absenceExcused === 1}),
    disciplinaryCaseOpenedOn: row.disciplinaryCaseOpenedOn,
  },
})

function nationalIdFact(row: Row, keys: Deps['keys']): {nationalId?: string} {
  const nationalId = readableNationalId(keys, row)
  return nationalId === null ? {} : {nationalId}
}

function turningDays(db: Reader, after: Day, ids: string[] | null) {
  const of = (
    table: 'officialPosting' | 'officialStatus' | 'officialCircumstancePast',
    day: 'validFrom' | 'untilDay',
  ) =>
    db
      .selectFrom(table)
      .select(['officialId as id', `${day} as day`])
      .where(day, '>', after)
      .where('supersededAt', 'is', null)
      .$if(ids !== null, (query) => query.where('officialId', 'in', ids ?? []))
      .$castTo<TurningDay>()
  return of('officialPosting', 'validFrom')
    .unionAll(of('officialStatus', 'validFrom'))
    .unionAll(of('officialCircumstancePast', 'untilDay'))
    .execute()
}

/** Officials as the subject of rules of law. */
export const officialRuleSubject: RuleSubject = {
  subject: official,
  record: 'Official',
  async facts({db, keys}, which, on = null) {
    const rows = on === null ? await rowsOf(db, which, inService) : await rowsOn(db, which, on)
    return rows.map((row) => factsOf(row, keys))
  },
  turningDays,
  mend: (id, fact) => `${officialPath(id)}/correction#f-${fact}`,
  keeper: 'hr-head',
}
