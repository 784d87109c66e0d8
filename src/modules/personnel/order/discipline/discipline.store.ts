// Works out how a disciplinary order changes an official's personnel file, and which problems prevent the change.
import type {Reader, Writer} from '#core'
import {newId} from '#lib'
import {toIdentifierComparisonKey} from '#thai'
import {loadValidEntriesByOfficial} from '../../entry/entry.store.ts'
import {loadDatedRowsInForce} from '../../official/moment/moment.store.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import {leftServiceStatus, resolveOfficialStatus, suspendedStatus} from '../../official/official-status.ts'
import {listPositionObstacles} from '../line/line.holders.store.ts'
import {fillOrderLinesFromPositions, linkOrderLinesToPositions} from '../line/line.posts.store.ts'
import {blankOrderLine, toOrderLineColumns} from '../line/line.ts'
import {loadLatestHistoryStartDates, officialsByIds, orderLineById} from '../order.store.ts'
import {
  type DisciplineAction,
  disciplineKinds,
  listHistoriesChangedByOrderLine,
  statusAfterOrderAction,
} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import type {DisciplinaryOrderInput, DisciplinePlan} from './discipline.ts'

async function loadServiceState(
  db: Reader,
  row: OfficialRow,
  {orderedOn, earlier, fromPaper, becomes}: DisciplinaryOrderInput,
) {
  const status = (await loadDatedRowsInForce(db, 'officialStatus', [row.id], '9999-12-31')).get(row.id)
  const line = status && (await orderLineById(db, String(status.id)))
  const isOut = row.status === leftServiceStatus
  const isOwn = earlier.includes(line?.orderId ?? '')
  const hasLeft = (isOut && !isOwn) || (row.retiresOn !== null && row.retiresOn <= orderedOn)
  const isThisSuspension = fromPaper && becomes === 'suspended' && !line
  return {isOut, hasLeft, isAway: isOut || (row.status === suspendedStatus && !isThisSuspension)}
}

type ServiceState = Awaited<ReturnType<typeof loadServiceState>>

function chooseAction(
  {kind, becomes, positionNumber}: DisciplinaryOrderInput,
  row: OfficialRow,
  serviceState: ServiceState,
): DisciplineAction {
  const {isOut, hasLeft, isAway} = serviceState
  if (becomes === 'suspended') return 'suspend'
  if (becomes === 'removed') return 'remove-pending'
  if (becomes === 'back' && isAway && !hasLeft)
    return positionNumber &&
      toIdentifierComparisonKey(positionNumber) !== toIdentifierComparisonKey(row.positionNumber ?? '')
      ? 'reinstate'
      : 'bring-back'
  // An official who reached retirement age during a suspension leaves the service instead of remaining suspended.
  if (!isOut && (becomes === 'out' || (becomes === 'back' && isAway))) return 'put-out'
  return kind === 'punish' ? 'punish' : 'annul-penalty'
}

/** Builds the entry of a disciplinary order and the plan of its effects. The caller must check permissions. */
export async function prepareDisciplinaryOrder(db: Reader, input: DisciplinaryOrderInput) {
  const {officialId, orderedOn, salaryBy = 0, cut} = input
  const people = await officialsByIds(db, [officialId])
  const row = people.get(officialId) as OfficialRow
  const serviceState = await loadServiceState(db, row, input)
  const action = chooseAction(input, row, serviceState)
  const paid = (await loadDatedRowsInForce(db, 'officialSalary', [officialId], orderedOn)).get(officialId)
  const salary = paid ? (paid.salary as number | null) : row.salary
  const payload = {
    ...blankOrderLine(officialId),
    toSalary: salaryBy !== 0 && salary !== null ? salary + salaryBy : null,
    toPositionNumber: action === 'reinstate' ? (input.positionNumber ?? null) : null,
  }
  const ids = {id: newId(), backId: newId(), orderId: newId(), place: 1, toPositionId: null}
  const details = cut ? JSON.stringify({cut}) : null
  const bare: OrderLineTable = {
    ...ids,
    action,
    ...toOrderLineColumns(payload),
    details,
    heldBefore: null,
    appliedAt: null,
  }
  const [line = bare] = await fillOrderLinesFromPositions(db, await linkOrderLinesToPositions(db, [bare], people))
  // If the order changes only pay, it cannot take effect before the start date of the salary that it adjusts.
  const since =
    line.toSalary !== null && !statusAfterOrderAction[action] ? String(paid?.validFrom ?? row.enteredOn) : ''
  const effectiveOn = since > input.effectiveOn ? since : input.effectiveOn
  const plan: DisciplinePlan = {
    action,
    effectiveOn,
    salary,
    positionNumber: line.toPositionNumber ?? row.positionNumber,
    hasLeft: serviceState.hasLeft,
    returns: action === 'bring-back' || action === 'reinstate',
    problems: [],
  }
  const problems = await validatePlan(db, row, line, plan, serviceState)
  // A position that is not free holds the effect of a signed paper, and does not prevent its entry.
  const preventing = problems.filter(({about}) => !(input.fromPaper && about === 'post'))
  return {row, line, plan: {...plan, problems: preventing}, needsPosition: preventing.length < problems.length}
}

export const planDisciplinaryOrderEffects = async (
  db: Reader,
  input: DisciplinaryOrderInput,
): Promise<DisciplinePlan> => (await prepareDisciplinaryOrder(db, input)).plan

/**
 * Validates a disciplinary order against the official's personnel file. Unlike other orders, it may take effect on the
 * same date as the previous change in that file. For example, a dismissal may start on the first day of a suspension.
 */
async function validatePlan(
  db: Reader,
  row: OfficialRow,
  line: OrderLineTable,
  plan: DisciplinePlan,
  now: ServiceState,
) {
  const {action, effectiveOn, positionNumber, returns} = plan
  const problems: DisciplinePlan['problems'] = []
  const add = (about: 'day' | 'file', key: string, values = {}) =>
    problems.push({about, message: {key: `order.problem.${key}`, values}})
  if ((action === 'suspend' || action === 'remove-pending') && (now.isAway || now.hasLeft))
    add('file', 'notAtWork', {status: now.hasLeft && !row.isElsewhere ? leftServiceStatus : resolveOfficialStatus(row)})
  const kinds = listHistoriesChangedByOrderLine(line)
  if (kinds.length > 0 && effectiveOn < row.enteredOn) add('day', 'beforeEntry', {day: row.enteredOn})
  // An order that changes the official's status must not take effect before their latest recorded change. An order that
  // changes only pay skips this check, because any later salary increases are amended to match.
  const latest =
    (await loadLatestHistoryStartDates(db, [row.id], statusAfterOrderAction[action] ? kinds : [])).get(row.id) ?? {}
  for (const kind of kinds) if ((latest[kind] ?? '') > effectiveOn) add('day', `later.${kind}`, {day: latest[kind]})
  if (!returns || !(now.isOut || action === 'reinstate') || positionNumber === null) return problems
  const toPost: OrderLineTable = {...line, action: 'reinstate', toPositionNumber: positionNumber}
  const order = {id: line.orderId, kind: toPost.action, effectiveOn, secret: 1} as OrderTable
  if ((await listPositionObstacles(db, order, [toPost])).length > 0)
    problems.push({about: 'post', message: {key: 'order.problem.postGone', values: {number: positionNumber}}})
  return problems
}

/** Whether a disciplinary order about this official waits for a position. */
export const hasHeldDisciplinaryOrder = async (db: Reader, officialId: string): Promise<boolean> =>
  (await db
    .selectFrom('personnelOrderLine as line')
    .innerJoin('personnelOrder as head', 'head.id', 'line.orderId')
    .select('head.id')
    .where('line.officialId', '=', officialId)
    .where('head.kind', 'in', disciplineKinds)
    .where('head.state', '=', 'in-force')
    .executeTakeFirst()) !== undefined

/**
 * Finds the office that pays an official's salary, from the personnel file or else from the position. Returns null if
 * neither names one.
 */
export async function findPayingOffice(db: Reader, officialId: string, day: string): Promise<string | null> {
  const entries = (await loadValidEntriesByOfficial(db, [officialId], 'belonging')).get(officialId)
  const own = entries?.findLast(({validFrom}) => (validFrom ?? '') <= day)?.details.payer
  const post = db
    .selectFrom('position')
    .innerJoin('official', 'official.positionId', 'position.id')
    .select('position.payer')
  return own ? String(own) : ((await post.where('official.id', '=', officialId).executeTakeFirst())?.payer ?? null)
}

/**
 * Filters official ids to serving officials who have an unexcused absence for which no disciplinary case has been
 * opened.
 */
export async function listAbsenteesWithoutCase(db: Reader, ids: readonly string[]): Promise<string[]> {
  const rows = [...(await officialsByIds(db, [...ids])).values()]
  return rows
    .filter((row) => row.status !== leftServiceStatus && row.absentSince !== null && row.absenceExcused !== 1)
    .flatMap(({id, disciplinaryCaseOpenedOn}) => (disciplinaryCaseOpenedOn === null ? [id] : []))
}

/**
 * Restores a penalty entry only if it was removed for `reason`, so that an entry erased by an amnesty stays removed.
 */
export const restorePenaltyEntry = (db: Writer, entryId: string, reason: string) =>
  db
    .updateTable('officialEntry')
    .set({supersededAt: null, supersededByName: null, removed: 0, reason: null})
    .where('entryId', '=', entryId)
    .where('reason', '=', reason)
    .execute()
