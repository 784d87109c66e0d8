// When officials leave or go to another office: by their files, by orders that wait for their day, and by age.
import {type Reader, readInBatches} from '#core'
import {addDays, type Day} from '#thai'
import {suspended, withoutDuty} from '../official/official-status.ts'
import {disciplineKinds, kindsOfAction, statusAfter} from '../order/order.ts'
import type {Directory} from '../unit/unit-directory.ts'
import {noticeDays} from './handover.ts'

/** `day` is his first day away. `isFinal`: he can keep nothing. `until`: the day on which he is back. */
export type Departure = {day: Day; isFinal: boolean; until?: Day}

const outStatuses = withoutDuty.filter((status) => status !== suspended)

/** A secret order counts only once the file shows it. One that a later order is going to undo does not count. */
export const comingLines = (db: Reader) =>
  db
    .selectFrom('personnelOrderLine as line')
    .innerJoin('personnelOrder as head', 'head.id', 'line.orderId')
    .select(['line.officialId', 'line.orderId', 'line.action', 'line.toUnitId', 'head.effectiveOn as validFrom'])
    .where('head.state', '=', 'in-force')
    .where('head.secret', '=', 0)
    .where('head.kind', 'not in', [...disciplineKinds, 'salary', 'special-pay'])
    .where(({not, exists, selectFrom}) =>
      not(
        exists(
          selectFrom('personnelOrder as later')
            .select('later.id')
            .whereRef('later.correctsOrderId', '=', 'head.id')
            .where('later.state', '=', 'in-force'),
        ),
      ),
    )
    .orderBy('head.effectiveOn')

/** Everybody who has left, or may have a departure around today. */
export async function possiblyDeparting(db: Reader, today: Day): Promise<string[]> {
  const found = await Promise.all([
    comingLines(db).execute(),
    db
      .selectFrom('official')
      .select('id as officialId')
      .where((where) =>
        where.or([where('status', 'in', outStatuses), where('retiresOn', '<=', addDays(today, noticeDays))]),
      )
      .execute(),
    db.selectFrom('officialStatus').select('officialId').where('pending', '=', 1).execute(),
    db
      .selectFrom('officialPosting')
      .select('officialId')
      .where('validFrom', '>=', addDays(today, -noticeDays))
      .execute(),
  ])
  return found.flat().map(({officialId}) => officialId)
}

type Change = {officialId: string; validFrom: Day | null}

const byOfficial = <Row extends Change>(rows: Row[]) =>
  Map.groupBy(
    rows.toSorted((a, b) => (a.validFrom ?? '').localeCompare(b.validFrom ?? '')),
    ({officialId}) => officialId,
  )

function movesIn(postings: (Change & {unitId: string})[], units: Directory): Departure[] {
  const isWithin = (id: string | null | undefined, above: string): boolean =>
    id === above || (!!id && isWithin(units.get(id)?.parentId, above))
  return postings.flatMap(({unitId, validFrom: day}, at) => {
    const before = postings[at - 1]?.unitId
    if (!before || !day || isWithin(unitId, before) || isWithin(before, unitId)) return []
    // a merger moves people together with their work
    return units.get(before)?.closedOn === day ? [] : {day, isFinal: false}
  })
}

function exitsIn(statuses: (Change & {status: string})[], enteredOn: Day): Departure[] {
  return statuses.flatMap(({status, validFrom}, at) => {
    if (!outStatuses.includes(status)) return []
    const until = statuses.slice(at).find((later) => !outStatuses.includes(later.status))?.validFrom
    return {day: validFrom ?? enteredOn, isFinal: true, ...(until && {until})}
  })
}

/** All departures of each official, the earliest first. */
export async function departuresOf(db: Reader, ids: readonly string[], units: Directory, today: Day) {
  const [officials, lines, postingRows, statusRows] = await Promise.all([
    readInBatches(ids, (batch) =>
      db.selectFrom('official').select(['id', 'enteredOn', 'retiresOn']).where('id', 'in', batch),
    ),
    readInBatches(ids, (batch) => comingLines(db).where('line.officialId', 'in', batch)),
    readInBatches(ids, (batch) =>
      db
        .selectFrom('officialPosting')
        .select(['officialId', 'validFrom', 'unitId'])
        .where('officialId', 'in', batch)
        .where('supersededAt', 'is', null)
        .orderBy('id'),
    ),
    readInBatches(ids, (batch) =>
      db
        .selectFrom('officialStatus')
        .select(['officialId', 'validFrom', 'status'])
        .where('officialId', 'in', batch)
        .where('supersededAt', 'is', null)
        .orderBy('id'),
    ),
  ])
  for (const {officialId, validFrom, action, toUnitId} of lines) {
    const status = statusAfter[action]
    if (status) statusRows.push({officialId, validFrom, status})
    if (toUnitId && kindsOfAction[action].includes('posting'))
      postingRows.push({officialId, validFrom, unitId: toUnitId})
  }
  const postings = byOfficial(postingRows)
  const statuses = byOfficial(statusRows)
  return new Map(
    officials.map(({id, enteredOn, retiresOn}): [string, Departure[]] => {
      const exits = exitsIn(statuses.get(id) ?? [], enteredOn)
      // whoever comes from outside brings nothing to hand over
      const moves = movesIn(postings.get(id) ?? [], units).filter(({day}) => !exits.some(({until}) => until === day))
      // somebody who is still at work after that day may have had his service extended
      const byAge = retiresOn && exits.every(({until}) => until) ? [{day: retiresOn, isFinal: retiresOn >= today}] : []
      return [id, [...exits, ...byAge, ...moves].sort((a, b) => a.day.localeCompare(b.day))]
    }),
  )
}

export const isOutOn = (departures: readonly Departure[] | undefined, on: Day): boolean =>
  !departures || departures.some(({day, isFinal, until}) => isFinal && day <= on && !(until && until <= on))
