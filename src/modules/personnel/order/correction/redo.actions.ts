// Takes back what mistyped lines did and does what the right ones say, within one transaction.

import type {Tx} from '#core'
import {conflict, type Message} from '#lib'
import {endByLines} from '#services/mandates'
import {addDays} from '#thai'
import {takeEffect} from '../../official/forthcoming/index.ts'
import {holdingOn} from '../../official/moment/moment.store.ts'
import {happened} from '../../official/official.actions.ts'
import {lockOfficials} from '../../official/official-batch.store.ts'
import {fieldsChanged} from '../../official/official-correction.ts'
import {datedTables} from '../../official/official-file.store.ts'
import {leftService} from '../../official/official-status.ts'
import {givePowerOf} from '../acting/acting.actions.ts'
import {carryOut} from '../effect/effect.actions.ts'
import {problemsBefore, problemsOfLines} from '../effect/effect.ts'
import {restingOn, takeBack} from '../effect/effect.undo.actions.ts'
import {backOn, givesPower, type LineProblem} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {transferQuestions} from '../transfer/transfer.store.ts'
import {freeIds, isBeingUndone} from './correction.store.ts'

type Lines = readonly OrderLineTable[]

/** `order` and `right` are stored already. */
export type Redo = {order: OrderTable; wasApplied: boolean; wrong: Lines; right: Lines; reason: string}

const peopleOf = (lines: Lines): string[] => [...new Set(lines.map(({officialId}) => officialId))]

/** @returns what stands in the way; if anything does, the caller must refuse, so that nothing is written */
export async function redo(tx: Tx, input: Redo): Promise<LineProblem[]> {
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

/** That somebody left service after the day of the order does not stand in its way. */
async function problemsThen({db}: Tx, order: OrderTable, lines: Lines): Promise<LineProblem[]> {
  const on = order.effectiveOn
  const served = await holdingOn(db, datedTables.status, peopleOf(lines), addDays(on, -1))
  const asThen = (id: string, problem: Message): Message[] =>
    problem.key === 'order.problem.leftService' && served.get(id)?.status !== leftService ? [] : [problem]
  return (await problemsOfLines(db, order, lines)).map((line) => ({
    ...line,
    problems: line.problems.flatMap((problem) => asThen(line.officialId, problem)),
  }))
}

/** What was signed until today remains valid. The corrected power waits for a second person, as the first one did. */
async function redoPower(tx: Tx, {order, wrong, right}: Redo): Promise<void> {
  if (![...wrong, ...right].some(({action}) => givesPower(action))) return
  if (await isBeingUndone(tx.db, order.id)) throw conflict('order.problem.beingUndone')
  await endByLines(tx, order.id, peopleOf(wrong))
  await givePowerOf(tx, order, right)
}

/** One event for each file. Mistyped pay is told here, because not every reader of the order may see it. */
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
