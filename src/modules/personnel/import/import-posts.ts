// Warns about position numbers in an imported workbook that match no position in the register, or that two people
// share. Refuses a row that takes a registered position from somebody who keeps it.

import {type Ability, can, type Reader} from '#core'
import {type Message, once} from '#lib'
import {formatRowPositions} from '#lib/tables'
import type {Day} from '#thai'
import type {OfficialRow} from '../official/official-row.ts'
import {isDepartedStatus} from '../official/official-status.ts'
import {loadExpectedHoldings} from '../order/expected-holdings.store.ts'
import {mapUnitsToDepartments} from '../position/department.ts'
import {type ExpectedHolding, findRivalHolding} from '../position/occupancy.ts'
import {loadPositionCandidates, type PositionCandidates, pickMatchingPosition} from '../position/position-link.store.ts'
import {
  categoryAndPositionNumberKey,
  needsPositionLookup,
  type PositionReference,
  positionTitlesMatch,
} from '../position/position-link.ts'
import {
  departmentPositionKey,
  holdSamePosition,
  listPositionNumberHolders,
  type PositionNumberHolder,
} from '../position/shared-post.store.ts'
import {allUnits} from '../unit/unit.store.ts'
import {personnelColumnHeading} from '../workbook/columns.ts'
import type {ParsedOfficialRow} from '../workbook/reading.ts'
import {formatImportedName, type ImportRowPlan} from './import-plan.ts'

type Row = ImportRowPlan<OfficialRow>

/**
 * An official's posting as described by one workbook row. If `isNew` is true, saving the row looks up the position in
 * the position register. Otherwise the official stays linked to their current position.
 */
type Posting = {row: Row; named: PositionReference; isNew: boolean}

/** A summary of the workbook: its rows by the blind indexes of their national IDs, their units, and its sheet names. */
type WorkbookSummary = {
  people: ReadonlyMap<string, ParsedOfficialRow>
  unitIds: ReadonlySet<string>
  sheets: readonly string[]
}

/** Whether the holder of a position number keeps it, because the workbook has no row that takes it from the holder. */
function keepsNumber(holder: PositionNumberHolder, read: ParsedOfficialRow | undefined): boolean {
  if (!read) return true
  const {official, present} = read
  const {personnelType} = present.includes('personnelType') ? official : holder
  const {positionNumber} = present.includes('positionNumber') ? official : holder
  return (
    !isDepartedStatus(official.status) &&
    categoryAndPositionNumberKey({personnelType, positionNumber}) === categoryAndPositionNumberKey(holder)
  )
}

/**
 * Creates a function that adds position number warnings to planned rows, and returns them with its refusals. Call it with each batch of a workbook, in
 * order.
 */
export async function createPositionNumberChecker(db: Reader, ability: Ability, file: WorkbookSummary, today: Day) {
  const departments = mapUnitsToDepartments(await allUnits(db))
  const registered = once(() => loadHolders(db, file, departments))
  const firstRows = new Map<string, number>()
  const postsByRow = new Map<number, string>()
  return async (planned: readonly Row[]): Promise<Row[]> => {
    const postings = planned
      .flatMap(postingOf)
      .filter(({named}) => named.positionNumber !== null && !isDepartedStatus(named.status))
    const candidatesOf = await loadPositionCandidates(
      db,
      postings.map(({named}) => named),
    )
    const register = postings.some(({isNew}) => isNew) ? await registered() : null
    const takenIds = postings.flatMap(
      ({named, isNew}) => (isNew && pickMatchingPosition(candidatesOf(named), named.positionTitle)?.id) || [],
    )
    const holdings = await loadExpectedHoldings(db, takenIds)
    const refused = new Map<Row, Row>()
    const check = ({row, named, isNew}: Posting) => {
      const candidates = candidatesOf(named)
      const post = isNew
        ? pickMatchingPosition(candidates, named.positionTitle)
        : candidates.own.find(({id}) => id === named.positionId)
      const {personnelType, positionNumber} = named
      const holder = {personnelType, positionNumber, positionId: post?.id ?? null, unitId: (post ?? named).unitId}
      const seat = departmentPositionKey(holder, departments)
      const first = firstRows.get(seat)
      const holders = register?.get(seat) ?? []
      const stays = ({officialId, promise}: ExpectedHolding) =>
        promise !== undefined ||
        holders.some((each) => each.id === officialId && keepsNumber(each, file.people.get(each.nationalIdIndex)))
      const officialId = 'stored' in row ? row.stored.id : ''
      const others = isNew && post ? (holdings.get(post.id) ?? []).filter(stays) : []
      const isInEarlierRow = isNew && post && first !== undefined && postsByRow.get(first) === post.id
      if (isInEarlierRow || findRivalHolding(others, officialId, null, today))
        return void refused.set(row, refuseHeldPosition(row, named))
      if (post) postsByRow.set(row.row, post.id)
      if (!first) firstRows.set(seat, row.row)
      else if (holdSamePosition({positionId: postsByRow.get(first) ?? null}, holder))
        warn(row, named, {
          key: 'workbook.positionNumber.shared',
          values: {row: formatRowPositions([first], file.sheets)},
        })
      if (!isNew) return
      if (holders.some((other) => !file.people.has(other.nationalIdIndex) && holdSamePosition(other, holder)))
        warn(row, named, {key: 'import.postHeld'})
      if (!post) warn(row, named, whyUnlinked(candidates, named, ability))
    }
    postings.forEach(check)
    return planned.map((row) => refused.get(row) ?? row)
  }
}

function refuseHeldPosition(planned: Row, {positionNumber}: PositionReference): Row {
  if (planned.outcome === 'refused') return planned
  const {row, nationalId, warnings} = planned
  const name = formatImportedName(planned.outcome === 'created' ? planned.official : planned.stored)
  const cell = {row, column: personnelColumnHeading('positionNumber'), value: positionNumber ?? '', hint: null}
  return {
    outcome: 'refused',
    row,
    nationalId,
    warnings,
    name,
    problems: [{...cell, problem: {key: 'position.problem.heldBy'}}],
  }
}

function postingOf(row: Row): Posting[] {
  if (row.outcome === 'refused') return []
  if (row.outcome === 'created') return [{row, named: row.official, isNew: true}]
  if (row.outcome === 'unchanged') return [{row, named: row.stored, isNew: false}]
  return [
    {
      row,
      named: {...row.values, positionId: row.stored.positionId},
      isNew: needsPositionLookup(row.stored, row.values),
    },
  ]
}

/** Loads the officials who have a position number in the workbook's departments, grouped by the key of their position. */
async function loadHolders(db: Reader, {unitIds}: WorkbookSummary, departments: ReadonlyMap<string, string>) {
  const wanted = new Set([...unitIds].map((id) => departments.get(id)))
  const holders = await listPositionNumberHolders(
    db,
    [...departments.keys()].filter((id) => wanted.has(departments.get(id))),
  )
  return Map.groupBy(holders, (holder) => departmentPositionKey(holder, departments))
}

/**
 * Explains why a position number could not be linked to a position. Positions that the importing user may not see are
 * treated as nonexistent.
 */
function whyUnlinked(
  {own, others}: PositionCandidates,
  {positionTitle}: PositionReference,
  ability: Ability,
): Message | null {
  const seen = (posts: PositionCandidates['own']) =>
    posts.filter((post) => post.abolishedOn === null && can(ability, 'read', 'Position', post))
  const near = seen(own)
  if (near.some(({title}) => positionTitlesMatch(title, positionTitle))) return {key: 'position.unlinked.several'}
  if (near[0]) return {key: 'position.unlinked.otherTitle', values: {title: near[0].title}}
  const [far] = seen(others)
  return far
    ? {key: 'position.unlinked.otherDepartment', values: {department: far.department, ministry: far.ministry}}
    : null
}

function warn({row, warnings}: Row, {positionNumber}: PositionReference, message: Message | null): void {
  if (!message) return
  const values = {number: positionNumber ?? '', ...message.values}
  warnings.push({row, column: personnelColumnHeading('positionNumber'), problem: {key: message.key, values}})
}
