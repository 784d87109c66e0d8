// The people whose leave is kept, with all that their balances follow from.
import {type Ability, inBatches, type Reader, visible} from '#core'
import {endOfTime, fiscalYearOf, fullName, searchText} from '#thai'
import {leftService} from '../official/official-status.ts'
import {isFoundNow} from '../official/search/index.ts'
import {breaksOf} from '../official/tenure/index.ts'
import type {Person} from './balance.ts'
import {activeLeaveOf} from './leave.store.ts'

export const readablePeople = (db: Reader, ability: Ability) =>
  db
    .selectFrom('official')
    .select('official.id')
    .where(visible(ability, 'read', 'OfficialLeave', 'official'))

type Sought = {q: string; unitIds: string[] | null; offset: number; limit: number}

/** By name. Those who have left are found only by their name. */
export const peopleFound = (db: Reader, ability: Ability, {q, unitIds, offset, limit}: Sought) =>
  readablePeople(db, ability)
    .select(['title', 'firstName', 'surname', 'unitId'])
    .$if(q === '', (all) => all.where('status', '<>', leftService))
    .$if(q !== '', (all) => all.where(isFoundNow(searchText(q))))
    .$if(unitIds !== null, (all) => all.where('unitId', 'in', ['', ...(unitIds ?? [])]))
    .orderBy('sortKey')
    .orderBy('official.id')
    .limit(limit)
    .offset(offset)
    .execute()

async function someOf(db: Reader, ids: string[]): Promise<Person[]> {
  const rows = await db.selectFrom('official').selectAll().where('id', 'in', ids).execute()
  const statuses = await db
    .selectFrom('officialStatus')
    .select(['officialId', 'validFrom', 'status'])
    .where('officialId', 'in', ids)
    .where('supersededAt', 'is', null)
    .where('pending', '<>', 1)
    .orderBy('validFrom')
    .execute()
  const totals = await db.selectFrom('officialLeaveTotal').selectAll().where('officialId', 'in', ids).execute()
  const leaves = await activeLeaveOf(db, ids, {from: '', to: endOfTime})
  const of = <T extends {officialId: string}>(all: T[], id: string) => all.filter(({officialId}) => officialId === id)
  return rows.map((row) => ({
    id: row.id,
    unitId: row.unitId,
    name: fullName(row),
    personnelType: row.personnelType,
    enteredOn: row.enteredOn,
    hasLeft: row.status === leftService,
    servingSince: breaksOf(row.enteredOn, of(statuses, row.id)).findLast(({backOn}) => backOn)?.backOn ?? row.enteredOn,
    leaves: of(leaves, row.id),
    vacationLeft: new Map(
      of(totals, row.id).flatMap(({halfYearFrom, vacationLeftHalves: halves}) =>
        halves === null ? [] : [[fiscalYearOf(halfYearFrom), halves / 2] as const],
      ),
    ),
  }))
}

/** It checks no permission. */
export async function peopleOf(db: Reader, ids: readonly string[]): Promise<Map<string, Person>> {
  const people: Person[] = []
  await inBatches([...new Set(ids)], async (some) => people.push(...(await someOf(db, some))), 200)
  return new Map(people.map((person) => [person.id, person]))
}
