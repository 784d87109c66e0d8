// Corrects typing errors in a personnel order that was entered from paper and is already in force. Either the order's
// heading or one of its lines can be corrected.
import {type Deps, hasChangedFields, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, type Message, notFound} from '#lib'
import {scheduleJob} from '#services/jobs'
import {endOrderMandatesForOfficials, updateMandateCitations} from '#services/mandates'
import {hasInterestInDocument} from '#services/signatures'
import {addDays, mentionsName} from '#thai'
import {applyDueOfficialChanges} from '../../official/forthcoming/index.ts'
import {loadDatedRowsInForce} from '../../official/moment/moment.store.ts'
import {buildOfficialEvent} from '../../official/official.actions.ts'
import {lockOfficials} from '../../official/official-batch.store.ts'
import {diffOfficialFields} from '../../official/official-correction.ts'
import {officialHistoryTables} from '../../official/official-file.store.ts'
import {leftServiceStatus} from '../../official/official-status.ts'
import {listOfficialIdsAndNames} from '../../official/signers.ts'
import {buildMandateOrderCitation, createMandatesForOrderLines} from '../acting/acting.actions.ts'
import {toOrderHeadingColumns, updateRecordedOrderNumber} from '../draft/draft.actions.ts'
import type {OrderHeading} from '../draft/draft.fields.ts'
import {applyOrderLines} from '../effect/effect.actions.ts'
import {holdOrderForPosition} from '../effect/effect.hold.actions.ts'
import {validateOrderBeforeIssue, validateOrderLines} from '../effect/effect.ts'
import {findOrderLinesWithLaterChanges, revertOrderLines} from '../effect/effect.undo.actions.ts'
import {
  assertNoLineProblems,
  buildOrderLineRows,
  lastOrderLineNumber,
  validateOrderLineInputs,
} from '../line/line.actions.ts'
import type {OrderLineInput} from '../line/line.ts'
import {assertPlausibleOrderLine} from '../line/line.warnings.ts'
import {isOrderAboutActor} from '../order.actions.ts'
import {
  closeOrderLineGap,
  listOrderLines,
  officialsByIds,
  orderById,
  orderLines,
  orders,
  setOrderLinesAppliedAt,
} from '../order.store.ts'
import {
  applyOrdersJob,
  formatOrderNumber,
  grantsMandate,
  type OrderLineProblems,
  secondmentReturnDate,
  undoesAnotherOrder,
} from '../order.ts'
import {findSupersededRenewals} from '../renewal/renewal.actions.ts'
import {parseRenewalDetails} from '../renewal/renewal.ts'
import {encryptOrderScans} from '../secret-scans.ts'
import {assertValidOrderSigner, hasValidOrderSigner, recordOrderSignature} from '../signer.actions.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {listMissingTransferDetails} from '../transfer/transfer.store.ts'
import {isOrderBeingUndone, reassignSupersededRowIds} from './correction.store.ts'
import {isOrderCorrectable, type OrderCorrectionReason} from './correction.ts'

type Lines = readonly OrderLineTable[]

/**
 * A correction to apply: the `wrong` entries to undo and the `right` entries that replace them. `order` and `right` are
 * already stored.
 */
type LineCorrection = {order: OrderTable; wasApplied: boolean; wrong: Lines; right: Lines; reason: string}

const listOfficialIds = (lines: Lines): string[] => [...new Set(lines.map(({officialId}) => officialId))]

/**
 * Undoes the effects of the mistyped entries and applies the corrected entries.
 * @returns any blocking problems, in which case the caller must throw so that the transaction rolls back
 */
async function reapplyLines(tx: Tx, input: LineCorrection): Promise<OrderLineProblems[]> {
  const {order, wasApplied, wrong, right, reason} = input
  const ids = listOfficialIds([...wrong, ...right])
  const before = await lockOfficials(tx.db, ids)
  if (wasApplied) {
    const resting = await findOrderLinesWithLaterChanges(tx.db, wrong)
    if (resting.length > 0) return resting
    await revertOrderLines(tx, wrong, reason)
    await reassignSupersededRowIds(tx.db, wrong)
  }
  const problems = await validateCorrectedLines(tx, order, right)
  if (problems.length > 0) return problems
  await replaceMandates(tx, input)
  if (order.state === 'applied')
    await applyOrderLines(tx, order, right, await lockOfficials(tx.db, listOfficialIds(right)))
  await recordEvents(tx, input, before)
  for (const line of right) if (secondmentReturnDate(line) !== null) await applyDueOfficialChanges(tx, line.officialId)
  return []
}

async function validateCorrectedLines(tx: Tx, order: OrderTable, right: Lines): Promise<OrderLineProblems[]> {
  const found =
    order.state === 'applied'
      ? await validateAsOfEffectiveDate(tx, order, right)
      : await validateOrderBeforeIssue(tx.db, order)
  const byLine = new Map(found.map(({lineId, problems}) => [lineId, problems]))
  const questions = await listMissingTransferDetails(tx.db, order, right)
  return right
    .map(({id, place, officialId}) => ({
      lineId: id,
      place,
      officialId,
      problems: [...(byLine.get(id) ?? []), ...(questions.get(id) ?? [])],
    }))
    .filter(({problems}) => problems.length > 0)
}

/**
 * Validates entries as of the order's effective date, so that an official's later departure does not block the
 * correction.
 */
async function validateAsOfEffectiveDate({db}: Tx, order: OrderTable, lines: Lines): Promise<OrderLineProblems[]> {
  const on = order.effectiveOn
  const served = await loadDatedRowsInForce(db, officialHistoryTables.status, listOfficialIds(lines), addDays(on, -1))
  const asThen = (id: string, problem: Message): Message[] =>
    ['order.problem.leftService', 'order.problem.movedOut'].includes(problem.key) &&
    served.get(id)?.status !== leftServiceStatus
      ? []
      : [problem]
  return (await validateOrderLines(db, order, lines)).map((line) => ({
    ...line,
    problems: line.problems.flatMap((problem) => asThen(line.officialId, problem)),
  }))
}

/**
 * Ends the mandates granted by an order's wrong lines, and creates new ones from the corrected lines. Signatures made
 * under the old mandates stay valid. A second person must confirm each new mandate.
 */
async function replaceMandates(tx: Tx, {order, wrong, right}: LineCorrection): Promise<void> {
  if (![...wrong, ...right].some(({action}) => grantsMandate(action))) return
  if (await isOrderBeingUndone(tx.db, order.id)) throw conflict('order.problem.beingUndone')
  await endOrderMandatesForOfficials(tx, order.id, listOfficialIds(wrong))
  await createMandatesForOrderLines(tx, order, right)
}

/**
 * Records one audit event for each affected personnel file. A corrected salary is logged here rather than on the order,
 * whose readers may not all see pay.
 */
async function recordEvents(
  tx: Tx,
  {order, wrong, right, reason}: LineCorrection,
  files: Awaited<ReturnType<typeof lockOfficials>>,
) {
  const was = new Map(wrong.map((line) => [line.officialId, line.toSalary]))
  const is = new Map(right.map((line) => [line.officialId, line.toSalary]))
  for (const [id, next] of await lockOfficials(tx.db, [...files.keys()])) {
    const {before, after} = diffOfficialFields(files.get(id) ?? next, next)
    const typed = was.get(id) ?? null
    const meant = is.get(id) ?? null
    tx.record({
      ...buildOfficialEvent('corrected', next),
      before: {...(typed !== meant && {salary: typed}), ...before},
      after: {...(typed !== meant && {salary: meant}), ...after, orderId: order.id, effectiveOn: order.effectiveOn},
      reason,
    })
  }
}

async function lockCorrectableOrder(tx: Tx, id: string, version: number): Promise<OrderTable> {
  const order = await orders.lockForUpdate(tx, id, 'draft', null)
  if (!isOrderCorrectable(order)) throw conflict('order.problem.notCorrectable')
  if (order.version !== version) throw conflict('order.problem.changedMeanwhile')
  return order
}

/** The columns of a personnel order that identify its signer and the authority under which it was signed. */
const signature = ['signedByName', 'signedByPost', 'orderedOn', 'issuer', 'orderedBy'] as const

const nothingChangedRefusal = () => invalidField('', 'official.form.nothingChanged')

/**
 * Corrects the heading of a recorded order. A new effective date moves the order's changes in every personnel file; if
 * that date is in the future, the order becomes pending again.
 * @throws Refusal `not-found`, `forbidden`, `conflict` or `invalid`
 */
export async function correctOrderHeading(tx: Tx, deps: Deps, id: string, input: OrderHeading & OrderCorrectionReason) {
  const {version, reason, ...heading} = input
  const order = await lockCorrectableOrder(tx, id, version)
  if (heading.orderedOn && heading.orderedOn > tx.today) throw invalidField('orderedOn', 'order.problem.notYet')
  const payload = {...heading, ...toOrderHeadingColumns(order.kind, heading), correctsOrderId: order.correctsOrderId}
  if (!hasChangedFields(order, payload)) throw nothingChangedRefusal()
  const waits = heading.effectiveOn > tx.today
  const changes = {...payload, heldUp: null, ...(waits && {state: 'in-force' as const, appliedAt: null})}
  const next = {...order, ...changes}
  await assertMovable(tx, order, next)
  if (order.issuer !== next.issuer || formatOrderNumber(order) !== formatOrderNumber(next))
    await updateRecordedOrderNumber(tx, deps, order, next)
  const checksUnits = order.effectiveOn !== next.effectiveOn && (await hasValidOrderSigner(tx, deps, id))
  await orders.change(tx, order, changes, 'heading-changed', {reason})
  if (signature.some((column) => order[column] !== next[column])) await recordOrderSignature(tx, deps, next)
  if (heading.secret) await encryptOrderScans(tx, deps.keys, order)
  await updateMandateCitations(tx, id, buildMandateOrderCitation(next))
  if (waits) await setOrderLinesAppliedAt(tx.db, id, null)
  const lines = await linesConcerned(tx, order, next)
  await applyCorrectionToFiles(
    tx,
    {order: next, wasApplied: order.state === 'applied', wrong: lines, right: lines, reason},
    () => 'effectiveOn',
  )
  if (checksUnits) await assertValidOrderSigner(tx, deps, id, 'effectiveOn')
}

/**
 * Checks that the effective date of an order that corrects or cancels another may be changed. The change is refused if
 * it would require restoring the original order, or the signing authority that it granted. Neither can be restored once
 * undone.
 */
async function assertMovable({db, actor}: Tx, order: OrderTable, next: OrderTable): Promise<void> {
  if (!undoesAnotherOrder(order.kind) || order.effectiveOn === next.effectiveOn) return
  if (await isOrderAboutActor(db, actor, order)) throw invalidField('effectiveOn', 'order.problem.oneself')
  const original = await orderById(db, order.correctsOrderId ?? '')
  if (order.state !== next.state || (original && grantsMandate(original.kind)))
    throw invalidField('effectiveOn', 'order.problem.hasUndone')
}

/**
 * Lists the lines of a personnel order that must be applied again after its heading is corrected. If the effective date
 * changed, that is every line. If the order's number changed, it is the renewals of current contracts whose contract
 * number is derived from the order's number.
 */
async function linesConcerned({db}: Tx, order: OrderTable, next: OrderTable): Promise<OrderLineTable[]> {
  const lines = await listOrderLines(db, order.id)
  if (order.effectiveOn !== next.effectiveOn) return lines
  if (formatOrderNumber(order) === formatOrderNumber(next)) return []
  const past = new Set(await findSupersededRenewals(db, lines))
  return lines.filter(
    (line) => line.action === 'renew' && !parseRenewalDetails(line)?.contractNumber && !past.has(line),
  )
}

/**
 * Corrects an entry of a recorded order. A null `lineId` adds an omitted entry, and a null `input` removes an entry
 * that is not on the paper.
 * @throws Refusal `not-found`, `forbidden`, `conflict` or `invalid`
 */
export async function correctOrderLine(
  tx: Tx,
  deps: Deps,
  id: string,
  lineId: string | null,
  input: OrderLineInput | null,
  {version, reason}: OrderCorrectionReason,
): Promise<void> {
  const order = await lockCorrectableOrder(tx, id, version)
  const lines = await listOrderLines(tx.db, id)
  const line = lines.find((each) => each.id === lineId)
  if (lineId !== null && !line) throw notFound()
  if (line && line.officialId === tx.actor.officialId) throw forbidden('order.problem.oneself')
  const row = input && (await buildCorrectedLine(tx, order, lines, line, input))
  const [added] =
    row && row.officialId !== line?.officialId ? await listOfficialIdsAndNames(tx.db, [row.officialId]) : []
  if (added && mentionsName(order.signedByName ?? '', added.name))
    throw invalidField('officialId', 'paperRecord.signer.concerned')
  const hadValidSigner = await hasValidOrderSigner(tx, deps, id)
  const more = {unitId: order.unitId, reason}
  if (line && row) {
    if (!hasChangedFields(line, row)) throw nothingChangedRefusal()
    await orderLines.change(tx, line, row, 'line-changed', {...more, after: {officialId: line.officialId}})
  } else if (line) {
    await orderLines.remove(tx, line, 'line-removed', more)
    await closeOrderLineGap(tx.db, line)
  } else if (row) await orderLines.add(tx, row, 'line-added', more, row.id)
  await orders.update(tx, order, {heldUp: null})
  const wrong = line ? [line] : []
  const right = row ? [row] : []
  await applyCorrectionToFiles(tx, {order, wasApplied: order.state === 'applied', wrong, right, reason}, fieldOfLine)
  if (row && hadValidSigner) await assertValidOrderSigner(tx, deps, id, 'officialId')
}

async function buildCorrectedLine(
  tx: Tx,
  order: OrderTable,
  lines: OrderLineTable[],
  line: OrderLineTable | undefined,
  input: OrderLineInput,
) {
  const officials = await officialsByIds(tx.db, [input.officialId])
  assertNoLineProblems(
    await validateOrderLineInputs(
      tx,
      lines.filter((each) => each !== line),
      [input],
      officials,
    ),
  )
  const [row] = await buildOrderLineRows(tx.db, order, lastOrderLineNumber(lines), [input], officials)
  if (row) await assertPlausibleOrderLine(tx.db, order, row, input)
  if (!row || !line) return row && {...row, appliedAt: order.appliedAt}
  // Carry over the columns that this correction form does not edit. They include `administration` and `lowerLevel`,
  // which are set on a separate form for legally required details.
  const {id, backId, action, place, heldBefore, appliedAt, administration, lowerLevel} = line
  return {...row, id, backId, action, place, heldBefore, appliedAt, administration, lowerLevel}
}

const fields: readonly [RegExp, string][] = [
  [/salary/, 'toSalary'],
  [/until|endsBefore|farAhead/, 'untilOn'],
  [/officeMissing/, 'otherOffice'],
  [/placeMissing/, 'toUnitId'],
  [/problem\.level/, 'toPositionLevel'],
  [/problem\.post/, 'toPositionNumber'],
  [/open\.department/, 'toDepartment'],
  [/open\.registerKeeper/, 'toRegisterKeeper'],
  [/open\.payer/, 'toPayer'],
]
const fieldOfLine = (key: string): string => fields.find(([pattern]) => pattern.test(key))?.[1] ?? ''

const maxNamed = 20

/** Applies a correction to the personnel files, and schedules a retry of an order that was blocked. */
async function applyCorrectionToFiles(tx: Tx, input: LineCorrection, fieldOf: (key: string) => string): Promise<void> {
  const {order, wrong, right} = input
  const ids = [...wrong, ...right].map(({officialId}) => officialId)
  if (hasInterestInDocument(tx.actor, {listed: await listOfficialIdsAndNames(tx.db, ids)}))
    throw invalidField(fieldOf(''), 'order.problem.oneself')
  const found = (await reapplyLines(tx, input)).flatMap(({place, problems}) =>
    problems.map(({key, values}) => ({
      field: fieldOf(key),
      message: {key: 'order.correction.atLine', values: {...values, place, problem: key}},
    })),
  )
  if (found.length > 0) throw invalid(found.slice(0, maxNamed))
  await holdOrderForPosition(tx, order.id)
  if (order.state === 'in-force' && order.effectiveOn <= tx.today)
    await scheduleJob(tx.db, {kind: applyOrdersJob, slot: applyOrdersJob})
}
