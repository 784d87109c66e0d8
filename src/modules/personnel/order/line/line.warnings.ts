// Warnings about unusual values in order entries, shown to the people who enter, submit or sign the order.

import {mapInBatches, type Reader, type Translate} from '#core'
import {invalid, type Message, pluckIds} from '#lib'
import {addDays} from '#thai'
import {findExpectedLeaverIds} from '../../departure/departure.store.ts'
import {loadContractEntries} from '../../entry/entry.store.ts'
import {civilServant} from '../../official/official.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import {leftServiceStatus} from '../../official/official-status.ts'
import {loadOverseers} from '../../official/overseer.store.ts'
import {appendUnusualValuesConfirmation, findUnusualOfficialValues} from '../../official/unusual.ts'
import {mapUnitsToDepartments} from '../../position/department.ts'
import {departmentPositionKey, listPositionNumberHolders} from '../../position/shared-post.store.ts'
import {allUnits} from '../../unit/unit.store.ts'
import {validateOrderLinePositionLevel} from '../effect/effect.ts'
import {pickValuesSetByOrderLine} from '../line-values.ts'
import {officialsByIds} from '../order.store.ts'
import {undoesAnotherOrder, vacatesPosition} from '../order.ts'
import {checkRetirementDate} from '../retirement-date.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {loadValuesBeforeOrder} from '../values-before.store.ts'
import {listOfficialsVacatingByOrder} from './line.posts.store.ts'
import {loadSalariesFromDate} from './line.store.ts'
import type {OrderLineInput} from './line.ts'

/** A line of a personnel order, with the official's values before and after the order takes effect. */
type Change = {line: OrderLineTable; before: OfficialRow; after: OfficialRow}

async function changesOf(db: Reader, order: OrderTable, lines: readonly OrderLineTable[]): Promise<Change[]> {
  const people = await officialsByIds(
    db,
    lines.map(({officialId}) => officialId),
  )
  const {postings, salaries} = await loadValuesBeforeOrder(db, lines, order)
  const changes = await mapInBatches(lines, (line): Change[] => {
    const row = people.get(line.officialId)
    if (!row) return []
    const before = {...row, ...postings.get(row.id), ...salaries.get(row.id), id: row.id}
    return [{line, before, after: {...before, ...pickValuesSetByOrderLine(line, order.effectiveOn)}}]
  })
  return changes.flat()
}

/**
 * Checks a line that was typed into a form.
 * @throws Refusal invalid for a level that the official cannot have, and for unusual values that were not confirmed
 */
export async function assertPlausibleOrderLine(
  db: Reader,
  order: OrderTable,
  line: OrderLineTable,
  input: OrderLineInput,
) {
  for (const {before, after} of await changesOf(db, order, [line])) {
    const unusual = (input.confirmed ? [] : findUnusualOfficialValues(before, after, order.effectiveOn)).map(
      ({field, message}) => ({
        field: field === 'salary' ? 'toSalary' : 'toPositionTitle',
        message,
      }),
    )
    const impossible = validateOrderLinePositionLevel(line, before).map((message) => ({
      field: 'toPositionLevel',
      message,
    }))
    const problems = [...impossible, ...appendUnusualValuesConfirmation(unusual)]
    if (problems.length > 0) throw invalid(problems)
  }
}

export type OrderLineWarning = Pick<OrderLineTable, 'id' | 'place' | 'officialId'> & {messages: Message[]}

export const formatOrderLineWarning = ({messages}: OrderLineWarning, t: Translate): string =>
  messages.map(({key, values}) => t(key, values)).join(' · ')

/**
 * Matches the subject of a disciplinary order from another authority. Such an order is recorded as a salary change and
 * lowers pay on purpose.
 */
const penaltySubjectPattern = /ลงโทษ|(ตัด|ลด)เงินเดือน/

/** Matches an authority that rests on the Civil Service Act or a rule of its commission, and names no other staff. */
const civilServiceLawPattern = /^(?!.*(?:พนักงาน|ลูกจ้าง)).*(?:ระเบียบข้าราชการพลเรือน|กฎ ก\.พ\.)/s

/**
 * Lists warnings about the lines of a personnel order, such as an unusual value or a drop in pay. Some of these
 * situations are often legitimate, so they appear here although the line's form did not ask the user to confirm them.
 */
export async function listOrderLineWarnings(db: Reader, order: OrderTable, lines: readonly OrderLineTable[]) {
  const changes = await changesOf(db, order, lines)
  const sharing = await findSharedPositionNumbers(db, changes, order.effectiveOn)
  const {atStake} = await loadOverseers(db, order.effectiveOn)
  const later = await loadSalariesFromDate(db, lines, order.effectiveOn)
  const contracts = await loadContractEntries(
    db,
    lines.flatMap(({action, officialId}) => (action === 'renew' ? officialId : [])),
  )
  const isPending = order.origin === 'own' && order.appliedAt === null && order.salaryRoundId === null
  const citesCivilServiceLaw = isPending && civilServiceLawPattern.test(order.cites ?? '')
  const mayPayLess = undoesAnotherOrder(order.kind) || penaltySubjectPattern.test(order.subject)
  const warnings = await mapInBatches(changes, ({line, before, after}): OrderLineWarning[] => {
    const messages = findUnusualOfficialValues(before, after, order.effectiveOn).map(({message}) => message)
    if (!mayPayLess && (after.salary ?? 0) < (before.salary ?? 0)) messages.push({key: 'order.paysLess'})
    const next = later.get(line.officialId)?.find(({validFrom}) => validFrom !== order.effectiveOn)
    const key = next?.isOfRound ? 'order.beforeRound' : 'order.beforeLater'
    if (next) messages.push({key, values: {day: next.validFrom ?? '', salary: next.salary ?? 0}})
    if (
      line.action === 'move-in' &&
      order.appliedAt === null &&
      !undoesAnotherOrder(order.kind) &&
      before.status !== leftServiceStatus
    )
      messages.push({key: 'order.wasElsewhere'})
    messages.push(...checkRetirementDate(line.action, order.effectiveOn, before.retiresOn))
    const ended = contracts
      .get(line.officialId)
      ?.findLast(({validFrom}) => (validFrom ?? '') < order.effectiveOn)?.validTo
    if (isPending && ended && addDays(ended, 1) < order.effectiveOn)
      messages.push({key: 'order.contractGap', values: {day: ended}})
    if (citesCivilServiceLaw && before.personnelType !== civilServant)
      messages.push({key: 'order.notCivilServant', values: {kind: before.personnelType}})
    const role = atStake(before, after)
    if (role) messages.push({key: 'official.overseer.follows', values: {role}})
    if (sharing.has(line))
      messages.push({key: 'official.notice.postShared', values: {number: after.positionNumber ?? ''}})
    return messages.length > 0 ? [{id: line.id, place: line.place, officialId: line.officialId, messages}] : []
  })
  return warnings.flat()
}

/**
 * Finds the order entries that give an official a position number which someone else still holds. This covers only
 * numbers that are not in the position register. For registered ones, `listPositionObstacles` reports an error.
 */
async function findSharedPositionNumbers(
  db: Reader,
  changes: readonly Change[],
  on: string,
): Promise<Set<OrderLineTable>> {
  const numbered = changes.filter(
    ({line, before, after}) => line.toPositionId === null && after.positionNumber !== before.positionNumber,
  )
  if (numbered.length === 0) return new Set()
  const departments = mapUnitsToDepartments(await allUnits(db))
  const wanted = new Set(numbered.map(({after}) => departments.get(after.unitId)))
  const unitIds = [...departments.keys()].filter((id) => wanted.has(departments.get(id)))
  const numbers = new Set(numbered.map(({after}) => departmentPositionKey(after, departments)))
  const holders = (await listPositionNumberHolders(db, unitIds)).filter((holder) =>
    numbers.has(departmentPositionKey(holder, departments)),
  )
  const leaving = new Set([
    ...changes.filter(({line}) => vacatesPosition(line)).map(({before}) => before.id),
    ...(await listOfficialsVacatingByOrder(db, pluckIds(holders), on)),
    ...(await findExpectedLeaverIds(db, pluckIds(holders), on)),
  ])
  const staying = holders.filter(({id}) => !leaving.has(id))
  const seats = new Set(staying.map((holder) => departmentPositionKey(holder, departments)))
  return new Set(
    numbered.filter(({after}) => seats.has(departmentPositionKey(after, departments))).map(({line}) => line),
  )
}
