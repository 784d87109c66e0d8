// Where officials worked between two days, and whether they were at work. Used to count working time by unit.
import type {Reader} from '#core'
import {addDays, type Day} from '#thai'
import {atWorkStatus, leftServiceStatus} from '../official-status.ts'

/**
 * A period, inclusive of both dates, in which an official's unit, position and status did not change. `works` is false
 * during study leave and suspension.
 */
export type ServicePeriod = {
  from: Day
  to: Day
  unitId: string
  positionType: string | null
  positionLevel: string | null
  works: boolean
}

type StaffFilter = {personnelType: string | null; unitIds: readonly string[]; directing: boolean}

/** The position types whose holders lead a unit: executive (บริหาร) and managerial (อำนวยการ). */
const directingTypes = ['บริหาร', 'อำนวยการ']
const workingStatuses = [atWorkStatus, 'ช่วยราชการ']

/**
 * Loads the periods that officials worked between `from` and `to`, omitting days out of service or serving elsewhere.
 * Covers one staff category's officials who work in the given units, or left them for another province. With
 * `directing`, covers instead everyone who ever held a managerial or executive position in those units. Always runs two
 * queries.
 */
export async function loadServicePeriods(
  db: Reader,
  which: StaffFilter,
  from: Day,
  to: Day,
): Promise<Map<string, ServicePeriod[]>> {
  if (which.unitIds.length === 0) return new Map()
  const postings = await postingsOf(db, which, to)
  const statuses = Map.groupBy(await statusesOf(db, which, to), ({officialId}) => officialId)
  const legs = new Map<string, ServicePeriod[]>()
  for (const [officialId, own] of Map.groupBy(postings, (row) => row.officialId)) {
    const entered = own[0]?.enteredOn ?? from
    const found = splitIntoPeriods(own, statuses.get(officialId) ?? [], entered > from ? entered : from, to)
    if (found.length > 0) legs.set(officialId, found)
  }
  return legs
}

/** Whether an official may have held a managerial or executive position in a period. It reads only that official. */
export async function mayHaveDirected(db: Reader, officialId: string, from: Day, to: Day): Promise<boolean> {
  const postings = await db
    .selectFrom('officialPosting')
    .select(['validFrom', 'positionType'])
    .where('officialId', '=', officialId)
    .where('supersededAt', 'is', null)
    .where('pending', '<>', 1)
    .where((where) => where('validFrom', 'is', null).or('validFrom', '<=', to))
    .orderBy('validFrom')
    .orderBy('id')
    .execute()
  const inForceAtStart = postings.findLastIndex(({validFrom}) => (validFrom ?? '') <= from)
  return postings
    .slice(Math.max(inForceAtStart, 0))
    .some(({positionType}) => directingTypes.includes(positionType ?? ''))
}

type DatedPosting = {validFrom: Day | null; unitId: string; positionType: string | null; positionLevel: string | null}
type DatedStatus = {validFrom: Day | null; status: string}

/** Splits a date range into service periods at each change of posting or status. Both lists must be in date order. */
function splitIntoPeriods(
  postings: readonly DatedPosting[],
  statuses: readonly DatedStatus[],
  from: Day,
  to: Day,
): ServicePeriod[] {
  const begins = [from, ...[...postings, ...statuses].flatMap(({validFrom}) => validFrom ?? [])]
    .filter((day) => day >= from && day <= to)
    .sort()
  const days = [...new Set(begins)]
  const holding = <Row extends {validFrom: Day | null}>(rows: readonly Row[], day: Day) =>
    rows.findLast(({validFrom}) => validFrom === null || validFrom <= day)
  return days.flatMap((day, at): ServicePeriod[] => {
    // The earliest posting also applies to any time before its start date.
    const posting = holding(postings, day) ?? postings[0]
    const status = holding(statuses, day)?.status ?? atWorkStatus
    if (!posting || status === leftServiceStatus) return []
    const {unitId, positionType, positionLevel} = posting
    const next = days[at + 1]
    return [
      {
        from: day,
        to: next === undefined ? to : addDays(next, -1),
        unitId,
        positionType,
        positionLevel,
        works: workingStatuses.includes(status),
      },
    ]
  })
}

const postingsOf = (db: Reader, {personnelType, unitIds, directing}: StaffFilter, to: Day) =>
  db
    .selectFrom('officialPosting')
    .innerJoin('official', 'official.id', 'officialPosting.officialId')
    .select(['officialPosting.officialId', 'officialPosting.validFrom', 'officialPosting.unitId'])
    .select(['officialPosting.positionType', 'officialPosting.positionLevel', 'official.enteredOn'])
    .where('officialPosting.supersededAt', 'is', null)
    .where('officialPosting.pending', '<>', 1)
    .where((where) =>
      where.or([where('officialPosting.validFrom', 'is', null), where('officialPosting.validFrom', '<=', to)]),
    )
    .$if(personnelType !== null, (query) => query.where('official.personnelType', '=', personnelType ?? ''))
    .$if(directing, (query) => query.where('officialPosting.officialId', 'in', directors(db, unitIds)))
    .$if(!directing, (query) =>
      query
        .where('official.unitId', 'in', unitIds)
        .where((where) =>
          where.or([where('official.status', '<>', leftServiceStatus), where('official.isElsewhere', '=', 1)]),
        ),
    )
    .orderBy('officialPosting.validFrom')
    .orderBy('officialPosting.id')
    .execute()

const directors = (db: Reader, unitIds: readonly string[]) =>
  db
    .selectFrom('officialPosting as directing')
    .select('directing.officialId')
    .where('directing.unitId', 'in', unitIds)
    .where('directing.positionType', 'in', directingTypes)
    .where('directing.supersededAt', 'is', null)

const statusesOf = (db: Reader, {personnelType, unitIds, directing}: StaffFilter, to: Day) =>
  db
    .selectFrom('officialStatus')
    .innerJoin('official', 'official.id', 'officialStatus.officialId')
    .select(['officialStatus.officialId', 'officialStatus.validFrom', 'officialStatus.status'])
    .where('officialStatus.supersededAt', 'is', null)
    .where('officialStatus.pending', '<>', 1)
    .where((where) =>
      where.or([where('officialStatus.validFrom', 'is', null), where('officialStatus.validFrom', '<=', to)]),
    )
    .$if(personnelType !== null, (query) => query.where('official.personnelType', '=', personnelType ?? ''))
    .$if(directing, (query) => query.where('officialStatus.officialId', 'in', directors(db, unitIds)))
    .$if(!directing, (query) => query.where('official.unitId', 'in', unitIds))
    .orderBy('officialStatus.validFrom')
    .orderBy('officialStatus.id')
    .execute()

/**
 * Ranks executive and managerial positions; the holder of the highest rank heads the unit. Returns 0 for all other
 * positions.
 */
export const rankManagerialPosition = ({
  positionType,
  positionLevel,
}: Pick<ServicePeriod, 'positionType' | 'positionLevel'>): number =>
  directingTypes.includes(positionType ?? '')
    ? (positionType === 'บริหาร' ? 2 : 0) + (positionLevel === 'สูง' ? 2 : 1)
    : 0

/**
 * Where and when an official serves or served in the province. `until` is the last date of service, or null if the
 * official still serves or that date is unknown.
 */
export type Tenure = {unitName: string; since: Day; serves: boolean; until: Day | null}

export async function loadOfficialTenures(db: Reader, officialIds: readonly string[]): Promise<Map<string, Tenure>> {
  if (officialIds.length === 0) return new Map()
  const rows = await db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select(['official.id', 'official.status', 'official.enteredOn as since', 'unit.name as unitName'])
    .select((select) =>
      select
        .selectFrom('officialStatus')
        .select(({fn}) => fn.max('validFrom').as('validFrom'))
        .whereRef('officialStatus.officialId', '=', 'official.id')
        .where('officialStatus.supersededAt', 'is', null)
        .where('officialStatus.pending', '<>', 1)
        .where('officialStatus.status', '=', leftServiceStatus)
        .as('leftOn'),
    )
    .where('official.id', 'in', officialIds)
    .execute()
  return new Map(
    rows.map(({id, status, unitName, since, leftOn}) => {
      const serves = status !== leftServiceStatus
      return [id, {unitName, since, serves, until: serves || leftOn === null ? null : addDays(leftOn, -1)}]
    }),
  )
}
