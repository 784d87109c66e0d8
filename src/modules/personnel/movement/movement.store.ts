import {
  type Ability,
  buildConcatenatedQuery,
  cached,
  type Reader,
  rawQuery,
  runConcatenatedQuery,
  visible,
  yieldToEventLoop,
} from '#core'
import {pluckIds} from '#lib'
import {addDays, type Day} from '#thai'
import type {OfficialNameParts} from '../entry/name-history.ts'
import {loadFormerNameLookup} from '../official/moment/moment.names.ts'
import {leftServiceStatus, resolveOfficialStatus, secondedStatus} from '../official/official-status.ts'
import {isPromotion} from '../position/position-level.ts'
import {officeIdOnDate, type UnitDirectory, unitDirectory} from '../unit/unit-directory.ts'
import {
  type DatedStatus,
  listServiceChanges,
  type MovementReason,
  type OrderedReasons,
  orderedReasonKey,
  orderedReasons,
  type ServiceChange,
} from './movement.ts'

/** Loads the statuses up to a day, earliest first, of the officials who have been out of service at some time. */
export const loadStatusesOfLeavers = cached(async (db: Reader, day: Day) => {
  const text = `select official_id as officialId, valid_from as validFrom, status, is_elsewhere as isElsewhere
    from official_status where official_id in (select official_id from official_status where status = ?)
    and superseded_at is null and coalesce(valid_from, '') <= ? order by valid_from, id`
  const rows = await rawQuery<DatedStatus & {officialId: string}>(db, text, [leftServiceStatus, day])
  return Map.groupBy(rows, ({officialId}) => officialId)
})

export const loadOrderedReasons = cached(async (db: Reader, ability: Ability): Promise<OrderedReasons> => {
  const lines = await db
    .selectFrom('personnelOrder')
    .innerJoin('personnelOrderLine as line', 'line.orderId', 'personnelOrder.id')
    .select(['line.officialId', 'line.action', 'personnelOrder.effectiveOn'])
    .where('personnelOrder.state', 'in', ['applied', 'in-force'])
    .where('personnelOrder.kind', 'not in', ['salary', 'special-pay'])
    .where('line.action', 'in', orderedReasons)
    .where(visible(ability, 'read', 'Order', 'personnelOrder'))
    .orderBy('line.id')
    .execute()
  return new Map(lines.map((it) => [orderedReasonKey(it.officialId, it.effectiveOn), it.action as MovementReason]))
})

type Official = OfficialNameParts & {
  id: string
  enteredOn: Day
  retiresOn: Day | null
  personnelType: string
  unitId: string
}

type Posting = Record<'positionTitle' | 'positionType' | 'positionLevel' | 'formerPersonnelType', string | null> & {
  officialId: string
  validFrom: Day | null
  unitId: string
}

/** `servedOn` is the first or the last day in service. The name, the unit and the posting are those of that day. */
export type Movement = ServiceChange & {
  id: string
  official: Official
  name: OfficialNameParts
  servedOn: Day
  unitId: string
  kind: string
  posting: Posting | null
}

export type Promotion = Pick<Movement, 'id' | 'day' | 'official' | 'name'> & {before: Posting; after: Posting}

/** `unitId` is the unit in the file. `homeUnitId` is null unless the unit changed when the secondment began. */
export type Secondment = Pick<Movement, 'id' | 'official' | 'name' | 'unitId' | 'posting'> & {
  homeUnitId: string | null
  since: Day | null
  until: Day | null
}

/** Loads the period of each secondment that is under way. Its end is that of the next other status in the file. */
async function loadSecondmentPeriods(db: Reader, today: Day) {
  const statuses = db.selectFrom('officialStatus').where('supersededAt', 'is', null)
  const rows = await statuses
    .select(['officialId', 'validFrom', 'status'])
    .where('officialId', 'in', statuses.select('officialId').where('status', '=', secondedStatus))
    .orderBy('validFrom')
    .orderBy('id')
    .execute()
  const periods = new Map<string, Pick<Secondment, 'since' | 'until'>>()
  for (const [officialId, all] of Map.groupBy(rows, (row) => row.officialId)) {
    const own = all.filter(({validFrom}, at) => all[at + 1]?.validFrom !== validFrom)
    const passed = own.filter(({validFrom}) => (validFrom ?? '') <= today)
    const first = passed[passed.findLastIndex(({status}) => status !== secondedStatus) + 1]
    const back = own.slice(passed.length).find(({status}) => status !== secondedStatus)?.validFrom
    if (first) periods.set(officialId, {since: first.validFrom, until: back ? addDays(back, -1) : null})
  }
  return periods
}

function toSecondment(
  official: Official,
  postings: readonly Posting[],
  period: Pick<Secondment, 'since' | 'until'>,
): Secondment {
  const at = period.since === null ? -1 : postings.findIndex(({validFrom}) => validFrom === period.since)
  const before = postings[at - 1]?.unitId ?? null
  const homeUnitId = before === postings[at]?.unitId ? null : before
  const posting = postings.at(-1) ?? null
  const unitId = posting?.unitId ?? official.unitId
  return {...period, id: official.id, official, name: official, posting, unitId, homeUnitId}
}

/** The staff of a unit that is merged into another one have not moved. */
const listAgencyChanges = (postings: readonly Posting[], directory: UnitDirectory): ServiceChange[] =>
  postings.flatMap(({validFrom: day, unitId}, at): ServiceChange[] => {
    const from = directory.get(postings[at - 1]?.unitId ?? '')
    if (!day || !from || from.closedOn === day) return []
    if (officeIdOnDate(directory, from.id, day) === officeIdOnDate(directory, unitId, day)) return []
    return (['left', 'joined'] as const).map((direction) => ({day, direction, reason: 'other-agency'}))
  })

const listPromotions = (official: Official, postings: readonly Posting[], nameOn: (day: Day) => OfficialNameParts) =>
  postings.flatMap((after, at): Promotion[] => {
    const before = postings[at - 1]
    const day = after.validFrom
    if (!before || !day || day <= official.enteredOn || !isPromotion(before, after)) return []
    return [{id: `${official.id} ${day}`, day, official, name: nameOn(day), before, after}]
  })

const latestFirst = (a: {day: Day}, b: {day: Day}) => (a.day === b.day ? 0 : a.day < b.day ? 1 : -1)

const batchSize = 2000

const officialColumns = {
  id: 'id',
  title: 'title',
  firstName: 'first_name',
  surname: 'surname',
  enteredOn: 'entered_on',
  retiresOn: 'retires_on',
  personnelType: 'personnel_type',
  unitId: 'unit_id',
}

const postingColumns = {
  officialId: 'official_id',
  validFrom: 'valid_from',
  unitId: 'unit_id',
  positionTitle: 'position_title',
  positionType: 'position_type',
  positionLevel: 'position_level',
  formerPersonnelType: 'former_personnel_type',
}

/** Loads the officials after an id with their postings, earliest first and one for each date. */
async function loadBatch(db: Reader, after: string, today: Day) {
  const officialsQuery = buildConcatenatedQuery<Official>(
    db,
    {columns: officialColumns, order: ['id']},
    (selected) => `select ${selected} from official where id > ? order by id limit ${batchSize}`,
  )
  const postingsQuery = buildConcatenatedQuery<Posting>(
    db,
    {columns: postingColumns, order: ['officialId']},
    (selected) => `select ${selected} from official_posting where official_id > ? and official_id <= ?
      and superseded_at is null and coalesce(valid_from, '') <= ? order by official_id, valid_from, id`,
  )
  const officials = await runConcatenatedQuery(db, officialsQuery, [after])
  const rows = await runConcatenatedQuery(db, postingsQuery, [after, officials.at(-1)?.id ?? '', today])
  const latest = rows.filter(
    ({officialId, validFrom}, at) => rows[at + 1]?.officialId !== officialId || rows[at + 1]?.validFrom !== validFrom,
  )
  return {officials, postings: Map.groupBy(latest, ({officialId}) => officialId)}
}

/**
 * Loads all movements and promotions up to today, latest first, and today's secondments, without checking permissions.
 * `undated` has the units of the officials who have left on a date that is not recorded.
 */
export const loadMovements = cached(async (db: Reader, today: Day) => {
  const directory = await unitDirectory(db)
  const statuses = await loadStatusesOfLeavers(db, today)
  const renamed = db.selectFrom('officialEntry').select('officialId as id').distinct().where('kind', '=', 'name')
  const nameOf = await loadFormerNameLookup(db, pluckIds(await renamed.execute()))
  const periods = await loadSecondmentPeriods(db, today)
  const movements: Movement[] = []
  const promotions: Promotion[] = []
  const secondments: Secondment[] = []
  const undated: string[] = []
  for (let after: string | undefined = ''; after !== undefined; await yieldToEventLoop()) {
    const {officials, postings} = await loadBatch(db, after, today)
    for (const official of officials.filter(({enteredOn}) => enteredOn <= today)) {
      const own = postings.get(official.id) ?? []
      promotions.push(...listPromotions(official, own, (day) => nameOf(official.id, day) ?? official))
      const period = periods.get(official.id)
      if (period) secondments.push(toSecondment(official, own, period))
      const history = statuses.get(official.id) ?? []
      const changes = listServiceChanges(official.enteredOn, history)
      const last = history.at(-1)
      if (last && changes.length === 0 && resolveOfficialStatus(last) === leftServiceStatus)
        undated.push(official.unitId)
      const wasServing = ({day}: ServiceChange) => {
        const change = changes.findLast((each) => each.day <= day)
        return change?.direction === 'joined' && change.day < day
      }
      for (const {day, direction, reason} of [...changes, ...listAgencyChanges(own, directory).filter(wasServing)]) {
        const servedOn = direction === 'left' ? addDays(day, -1) : day
        const posting = own.findLast(({validFrom}) => (validFrom ?? '') <= servedOn) ?? null
        // The earliest posting also gives the unit of the time before its start date.
        const known = posting ?? own[0]
        movements.push({
          id: `${official.id} ${day} ${direction}`,
          day,
          direction,
          reason,
          official,
          name: nameOf(official.id, servedOn) ?? official,
          servedOn,
          unitId: known?.unitId ?? official.unitId,
          kind: known?.formerPersonnelType ?? official.personnelType,
          posting,
        })
      }
    }
    after = officials[batchSize - 1]?.id
  }
  return {movements: movements.sort(latestFirst), promotions: promotions.sort(latestFirst), secondments, undated}
})
