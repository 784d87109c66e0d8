// Chooses the rows of the leave tables: the people who served in a period, each under the office of that time.
import {type Ability, can, canAccessAllMatchingRows, type Reader} from '#core'
import {pluckIds} from '#lib'
import {addDays, type Day, fullName, textMatchesWords} from '#thai'
import {loadFormerOfficialNames} from '../official/moment/moment.names.ts'
import {loadUnitStays, type UnitStay} from '../official/staff.store.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import type {LeaveDateRange} from './days.ts'
import {findFiscalHalfYear} from './leave.ts'
import {listRenamedOfficials, searchLeavePeople} from './person.store.ts'
import {filterLeaveInProfile, getHalfYearPostingDate, type OfficialLeaveProfile} from './person.ts'

export type LeaveTableQuery = {
  q: string
  /** The ID of an office, or '' for all. */
  unit: string
  period: LeaveDateRange
  today: Day
  /** If set, each official has one row, under the office of this date. Otherwise there is a row for each office. */
  officeOn?: Day
}

export type LeaveTablePerson = {
  id: string
  /** The name at the end of the period. The rows are sorted by today's `firstName` and `surname`. */
  name: string
  firstName: string
  surname: string
  /** The unit in which the official served, and its label. */
  unitId: string
  under: string
  /** Today's unit, by which access to the official's own pages is checked. */
  unitToday: string
  /** False if the official has since moved out of the user's reach. */
  mayOpen: boolean
  /** The day of that move, if it lies in the period. The user may see no leave from then on. */
  hiddenFrom: Day | null
  /** The days whose leave this row counts. An official's rows cover the whole period between them. */
  counted: LeaveDateRange
  /** The days served in this office, or null if that is the whole period so far. */
  served: LeaveDateRange | null
}

/** Joins consecutive stays that have the same key, such as those in the groups of one office. The last names the result. */
function joinStays(stays: readonly UnitStay[], keyOf: (stay: UnitStay) => string): UnitStay[] {
  const joined: UnitStay[] = []
  for (const stay of stays) {
    const last = joined.at(-1)
    if (last && keyOf(last) === keyOf(stay)) Object.assign(last, {unitId: stay.unitId, to: stay.to})
    else joined.push({...stay})
  }
  return joined
}

/** Removes from a profile the leave and totals of the offices to which the official moved out of the user's reach. */
export const omitLeaveAfterTransfer = (person: OfficialLeaveProfile, {hiddenFrom}: LeaveTablePerson) =>
  hiddenFrom === null
    ? person
    : {
        ...filterLeaveInProfile(person, ({fromDay}) => fromDay < hiddenFrom),
        totals: person.totals.filter(
          ({halfYearFrom}) => getHalfYearPostingDate(findFiscalHalfYear(halfYearFrom)) < hiddenFrom,
        ),
      }

/** Finds the officials whose name at the end of a past period matches `q`, if the user may see that former name. */
async function searchFormerNames(db: Reader, ability: Ability, q: string, period: LeaveDateRange): Promise<string[]> {
  const renamed = await listRenamedOfficials(db)
  const names = await loadFormerOfficialNames(db, pluckIds(renamed), period.to)
  const matching = renamed.filter(({id}) => textMatchesWords(names.get(id) ?? '', q))
  const stays = await loadUnitStays(db, matching, period)
  return pluckIds(matching).filter((id) =>
    stays.get(id)?.some(({unitId}) => can(ability, 'read', 'Official', {id, unitId}, 'formerNames')),
  )
}

/**
 * Loads the rows of up to `limit` officials. `hasMore` says whether more officials follow. A row belongs to the unit in
 * which its days were served, so the user's permission is checked against that unit, and not against today's.
 */
export async function loadLeaveTableRows(
  db: Reader,
  ability: Ability,
  {q, unit, period, today, officeOn}: LeaveTableQuery,
  {offset, limit} = {offset: 0, limit: Number.MAX_SAFE_INTEGER - 1},
): Promise<{rows: LeaveTablePerson[]; hasMore: boolean}> {
  // In a period that has not ended, arrivals and moves count only once their day has come.
  const elapsed = {from: period.from, to: period.to < today ? period.to : period.from > today ? period.from : today}
  const directory = await unitDirectory(db, elapsed.to)
  const mayRead = (unitId: string, id = '') => canAccessAllMatchingRows(ability, 'read', 'OfficialLeave', {id, unitId})
  const shown = new Set(
    pluckIds([...directory.values()].filter(({id, officeId}) => (!unit || officeId === unit) && mayRead(id))),
  )
  const unitIds = shown.size === directory.size ? null : [...shown]
  const alsoIds = q !== '' && elapsed.to < today ? await searchFormerNames(db, ability, q, elapsed) : []
  const found = await searchLeavePeople(db, {q, alsoIds, unitIds, period: elapsed, offset, limit: limit + 1})
  const people = found.slice(0, limit)
  const staysById = await loadUnitStays(db, people, elapsed)
  const formerNames = await loadFormerOfficialNames(db, elapsed.to < today ? pluckIds(people) : [], elapsed.to)
  const officeKeyOf = ({unitId}: UnitStay) => `${directory.get(unitId)?.officeId} ${mayRead(unitId)}`
  const rows = people.flatMap((person) => {
    const {id, firstName, surname} = person
    const mayOpen = mayRead(person.unitId, id)
    // The search also matches today's position, which the former agency must not learn in this way.
    if (!mayOpen && !alsoIds.includes(id) && !textMatchesWords(fullName(person), q)) return []
    const formerName = formerNames.get(id)
    const nameIn = (unitId: string) =>
      formerName && can(ability, 'read', 'Official', {id, unitId}, 'formerNames') ? formerName : fullName(person)
    const all = joinStays(staysById.get(id) ?? [], officeKeyOf)
    const stays = officeOn ? all.filter(({from}, at) => at === 0 || from <= officeOn).slice(-1) : all
    return stays.map(({unitId, from, to}, at): LeaveTablePerson => {
      const next = stays[at + 1]
      return {
        ...{id, name: nameIn(unitId), firstName, surname, mayOpen},
        ...{unitId, under: directory.get(unitId)?.label ?? '', unitToday: person.unitId},
        hiddenFrom: mayOpen ? null : (all.find((stay) => stay.from > to)?.from ?? null),
        counted: {from: at === 0 ? period.from : from, to: next ? addDays(next.from, -1) : period.to},
        served: from === elapsed.from && to === elapsed.to ? null : {from, to},
      }
    })
  })
  return {rows: rows.filter(({unitId}) => shown.has(unitId)), hasMore: found.length > limit}
}
