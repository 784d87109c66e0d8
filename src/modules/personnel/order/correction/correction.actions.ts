// Corrects what was recorded from a paper and is in force already: its heading, or one of its lines.
import {type Deps, differs, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, type Message, notFound} from '#lib'
import {isOwnMatter} from '#services/from-paper'
import {planJob} from '#services/jobs'
import {citeAnew, endByLines} from '#services/mandates'
import {addDays, mentionsName} from '#thai'
import {takeEffect} from '../../official/forthcoming/index.ts'
import {holdingOn} from '../../official/moment/moment.store.ts'
import {happened} from '../../official/official.actions.ts'
import {lockOfficials} from '../../official/official-batch.store.ts'
import {fieldsChanged} from '../../official/official-correction.ts'
import {datedTables} from '../../official/official-file.store.ts'
import {leftService} from '../../official/official-status.ts'
import {namedOfficials} from '../../official/signers.ts'
import {citedAs, givePowerOf} from '../acting/acting.actions.ts'
import {renumber, storedHead} from '../draft/draft.actions.ts'
import type {OrderHeading} from '../draft/draft.fields.ts'
import {carryOut} from '../effect/effect.actions.ts'
import {problemsBefore, problemsOfLines} from '../effect/effect.ts'
import {restingOn, takeBack} from '../effect/effect.undo.actions.ts'
import {assertFits, lastPlace, problemsOfInput, rowsOfLines} from '../line/line.actions.ts'
import type {LineInput} from '../line/line.ts'
import {assertPlausible} from '../line/line.warnings.ts'
import {isAboutOneself} from '../order.actions.ts'
import {linesOf, markLines, officialsByIds, orderById, orderLines, orders} from '../order.store.ts'
import {applyOrdersJob, backOn, givesPower, type LineProblem, undoes, writtenOrder} from '../order.ts'
import {restingOnRenewals} from '../renewal/renewal.actions.ts'
import {renewalOf} from '../renewal/renewal.ts'
import {sealScans} from '../secret-scans.ts'
import {assertSigner, hasValidSigner, noteOrderSigner} from '../signer.actions.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {transferQuestions} from '../transfer/transfer.store.ts'
import {freeIds, isBeingUndone} from './correction.store.ts'
import {isCorrectable, type Reasoned} from './correction.ts'


type Lines = readonly OrderLineTable[]

/**
 * A correction to apply: the `wrong` entries to undo and the `right` entries that replace them. `order` and `right` are
 * already stored.
 */
type Redo = {order: OrderTable; wasApplied: boolean; wrong: Lines; right: Lines; reason: string}

const peopleOf = (lines: Lines): string[] => [...new Set(lines.map(({officialId}) => officialId))]

/**
 * Undoes the effects of the mistyped entries and applies the corrected entries.
 * @returns any blocking problems, in which case the caller must throw so that the transaction rolls back
 */
async function redo(tx: Tx, input: Redo): Promise<LineProblem[]> {
  const {order, wasApplied, wrong, right, reason} = input
  const ids = peopleOf([...wrong, ...right])
  const before = await lockOfficials(tx.db, ids)
  if (wasApplied) {
    const resting = await restingOn(tx.db, wrong)
    if (resting.length > 0) return resting
    await takeBack(tx, wrong, reason)
    await freeIds(tx.db, wrong)
  }
  const problems = await problemsOfRight(tx, order, right)
  if (problems.length > 0) return problems
  await redoPower(tx, input)
  if (order.state === 'applied') await carryOut(tx, order, right, await lockOfficials(tx.db, peopleOf(right)))
  await recordEvents(tx, input, before)
  for (const line of right) if (backOn(line) !== null) await takeEffect(tx, line.officialId)
  return []
}

async function problemsOfRight(tx: Tx, order: OrderTable, right: Lines): Promise<LineProblem[]> {
  const found = order.state === 'applied' ? await problemsThen(tx, order, right) : await problemsBefore(tx.db, order)
  const byLine = new Map(found.map(({lineId, problems}) => [lineId, problems]))
  const questions = await transferQuestions(tx.db, order, right)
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
async function problemsThen({db}: Tx, order: OrderTable, lines: Lines): Promise<LineProblem[]> {
  const on = order.effectiveOn
  const served = await holdingOn(db, datedTables.status, peopleOf(lines), addDays(on, -1))
  const asThen = (id: string, problem: Message): Message[] =>
    ['order.problem.leftService', 'order.problem.movedOut'].includes(problem.key) &&
    served.get(id)?.status !== leftService
      ? []
      : [problem]
  return (await problemsOfLines(db, order, lines)).map((line) => ({
    ...line,
    problems: line.problems.flatMap((problem) => asThen(line.officialId, problem)),
  }))
}

/**
 * Replaces the mandates of corrected entries. Signatures made so far stay valid, and a second person must confirm each
 * corrected mandate.
 */
async function redoPower(tx: Tx, {order, wrong, right}: Redo): Promise<void> {
  if (![...wrong, ...right].some(({action}) => givesPower(action))) return
  if (await isBeingUndone(tx.db, order.id)) throw conflict('order.problem.beingUndone')
  await endByLines(tx, order.id, peopleOf(wrong))
  await givePowerOf(tx, order, right)
}

/**
 * Records one audit event for each affected personnel file. A corrected salary is logged here rather than on the order,
 * whose readers may not all see pay.
 */
async function recordEvents(
  tx: Tx,
  {order, wrong, right, reason}: Redo,
  files: Awaited<ReturnType<typeof lockOfficials>>,
) {
  const was = new Map(wrong.map((line) => [line.officialId, line.toSalary]))
  const is = new Map(right.map((line) => [line.officialId, line.toSalary]))
  for (const [id, next] of await lockOfficials(tx.db, [...files.keys()])) {
    const {before, after} = fieldsChanged(files.get(id) ?? next, next)
    const typed = was.get(id) ?? null
    const meant = is.get(id) ?? null
    tx.record({
      ...happened('corrected', next),
      before: {...(typed !== meant && {salary: typed}), ...before},
      after: {...(typed !== meant && {salary: meant}), ...after, orderId: order.id, effectiveOn: order.effectiveOn},
      reason,
    })
  }
}

async function correctable(tx: Tx, id: string, version: number): Promise<OrderTable> {
  const order = await orders.lockForUpdate(tx, id, 'draft', null)
  if (!isCorrectable(order)) throw conflict('order.problem.notCorrectable')
  if (order.version !== version) throw conflict('order.problem.changedMeanwhile')
  return order
}

/** The columns that say who signed, and with whose power. */
const signature = ['signedByName', 'signedByPost', 'orderedOn', 'issuer', 'orderedBy'] as const

const unchanged = () => invalidField('', 'official.form.nothingChanged')

/**
 * Corrects the heading of a recorded order. A new effective date moves the order's changes in every personnel file; if
 * that date is in the future, the order becomes pending again.
 * @throws Refusal `not-found`, `forbidden`, `conflict` or `invalid`
 */
export async function correctHeading(tx: Tx, deps: Deps, id: string, input: OrderHeading & Reasoned) {
  const {version, reason, ...heading} = input
  const order = await correctable(tx, id, version)
  if (heading.orderedOn && heading.orderedOn > tx.today) throw invalidField('orderedOn', 'order.problem.notYet')
  const payload = {...heading, ...storedHead(order.kind, heading), correctsOrderId: order.correctsOrderId}
  if (!differs(order, payload)) throw unchanged()
  const waits = heading.effectiveOn > tx.today
  const changes = {...payload, heldUp: null, ...(waits && {state: 'in-force' as const, appliedAt: null})}
  const next = {...order, ...changes}
  await assertMovable(tx, order, next)
  if (order.issuer !== next.issuer || writtenOrder(order) !== writtenOrder(next)) await renumber(tx, deps, order, next)
  const checksUnits = order.effectiveOn !== next.effectiveOn && (await hasValidSigner(tx, deps, id))
  await orders.change(tx, order, changes, 'heading-changed', {reason})
  if (signature.some((column) => order[column] !== next[column])) await noteOrderSigner(tx, deps, next)
  if (heading.secret) await sealScans(tx, deps.keys, order)
  await citeAnew(tx, id, citedAs(next))
  if (waits) await markLines(tx.db, id, null)
  const lines = await linesConcerned(tx, order, next)
  await follow(
    tx,
    {order: next, wasApplied: order.state === 'applied', wrong: lines, right: lines, reason},
    () => 'effectiveOn',
  )
  if (checksUnits) await assertSigner(tx, deps, id, 'effectiveOn')
}

/**
 * Checks that the effective date of a correcting or cancelling order may change. The original order and its mandates
 * cannot be restored once they are undone.
 */
async function assertMovable({db, actor}: Tx, order: OrderTable, next: OrderTable): Promise<void> {
  if (!undoes(order.kind) || order.effectiveOn === next.effectiveOn) return
  if (await isAboutOneself(db, actor, order)) throw invalidField('effectiveOn', 'order.problem.oneself')
  const original = await orderById(db, order.correctsOrderId ?? '')
  if (order.state !== next.state || (original && givesPower(original.kind)))
    throw invalidField('effectiveOn', 'order.problem.hasUndone')
}

/**
 * Lists the entries to reapply after a heading correction: all entries if the effective date changed or, if the number
 * changed, current contract renewals numbered after the order.
 */
async function linesConcerned({db}: Tx, order: OrderTable, next: OrderTable): Promise<OrderLineTable[]> {
  const lines = await linesOf(db, order.id)
  if (order.effectiveOn !== next.effectiveOn) return lines
  if (writtenOrder(order) === writtenOrder(next)) return []
  const past = new Set(await restingOnRenewals(db, lines))
  return lines.filter((line) => line.action === 'renew' && !renewalOf(line)?.contractNumber && !past.has(line))
}

/**
 * Corrects an entry of a recorded order. A null `lineId` adds an omitted entry, and a null `input` removes an entry
 * that is not on the paper.
 * @throws Refusal `not-found`, `forbidden`, `conflict` or `invalid`
 */
export async function correctLine(
  tx: Tx,
  deps: Deps,
  id: string,
  lineId: string | null,
  input: LineInput | null,
  {version, reason}: Reasoned,
): Promise<void> {
  const order = await correctable(tx, id, version)
  const lines = await linesOf(tx.db, id)
  const line = lines.find((each) => each.id === lineId)
  if (lineId !== null && !line) throw notFound()
  if (line && line.officialId === tx.actor.officialId) throw forbidden('order.problem.oneself')
  const row = input && (await rowOf(tx, order, lines, line, input))
  const [added] = row && row.officialId !== line?.officialId ? await namedOfficials(tx.db, [row.officialId]) : []
  if (added && mentionsName(order.signedByName ?? '', added.name))
    throw invalidField('officialId', 'paperRecord.signer.concerned')
  const hadValidSigner = await hasValidSigner(tx, deps, id)
  const more = {unitId: order.unitId, reason}
  if (line && row) {
    if (!differs(line, row)) throw unchanged()
    await orderLines.change(tx, line, row, 'line-changed', {...more, after: {officialId: line.officialId}})
  } else if (line) await orderLines.remove(tx, line, 'line-removed', more)
  else if (row) await orderLines.add(tx, row, 'line-added', more, row.id)
  await orders.update(tx, order, {heldUp: null})
  const wrong = line ? [line] : []
  const right = row ? [row] : []
  await follow(tx, {order, wasApplied: order.state === 'applied', wrong, right, reason}, fieldOfLine)
  if (row && hadValidSigner) await assertSigner(tx, deps, id, 'officialId')
}

async function rowOf(
  tx: Tx,
  order: OrderTable,
  lines: OrderLineTable[],
  line: OrderLineTable | undefined,
  input: LineInput,
) {
  const officials = await officialsByIds(tx.db, [input.officialId])
  assertFits(
    await problemsOfInput(
      tx,
      lines.filter((each) => each !== line),
      [input],
      officials,
    ),
  )
  const [row] = await rowsOfLines(tx.db, order, lastPlace(lines), [input], officials)
  if (row) await assertPlausible(tx.db, order, row, input)
  if (!row || !line) return row && {...row, appliedAt: order.appliedAt}
  // Also keep `administration` and `lowerLevel`, which are edited on the separate form for facts required by law.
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
async function follow(tx: Tx, input: Redo, fieldOf: (key: string) => string): Promise<void> {
  const {order, wrong, right} = input
  const ids = [...wrong, ...right].map(({officialId}) => officialId)
  if (isOwnMatter(tx.actor, {listed: await namedOfficials(tx.db, ids)}))
    throw invalidField(fieldOf(''), 'order.problem.oneself')
  const found = (await redo(tx, input)).flatMap(({place, problems}) =>
    problems.map(({key, values}) => ({
      field: fieldOf(key),
      message: {key: 'order.correction.atLine', values: {...values, place, problem: key}},
    })),
  )
  if (found.length > 0) throw invalid(found.slice(0, maxNamed))
  if (order.state === 'in-force' && order.effectiveOn <= tx.today)
    await planJob(tx.db, {kind: applyOrdersJob, slot: applyOrdersJob})
}
