// One person's result is put right by an amending order. His first line stands until that is issued.
import {type Deps, type Tx, translator} from '#core'
import {conflict, forbidden, invalid, invalidField, notFound} from '#lib'
import {isOwnFile} from '#modules/personnel'
import {fullName} from '#thai'
import {lawOf} from '../law.ts'
import {answerChanges} from '../line/line.actions.ts'
import {editionsOf, figuresIn, lines, namedLine} from '../line/line.store.ts'
import {type Answers, answersOf, judged, reasonsOf} from '../line/line.ts'
import {readRecords} from '../line/read-records.ts'
import {assertWithinBudget} from '../pool/pool.actions.ts'
import {cellOf, increaseAt, termsOf, totalsOf} from '../pool/pool.ts'
import {judgingOf} from '../round/changes.ts'
import {ordersOfRound, pools, rounds} from '../round/round.store.ts'
import type {SalaryLineTable} from '../tables.ts'
import {headOf, isIssued, isOrderedHere, orderLineOf} from './order.ts'
import {draftOrder} from './settle.actions.ts'

type Amendment = {answers: Answers; ownPercent: number | null; remark: string}

/** Works him out anew from the records as they are now. @returns the id of the draft order */
export async function amendLine(tx: Tx, deps: Deps, {id, roundId}: SalaryLineTable, input: Amendment) {
  const round = await rounds.lockForUpdate(tx, roundId, 'edit', null)
  const line = await lines.lockForUpdate(tx, id, 'edit', null)
  if (await isOwnFile(tx, line.officialId)) throw forbidden('salaryLine.problem.own')
  const editions = await editionsOf(tx.db, line)
  const issued = (await ordersOfRound(tx.db, roundId)).filter(isIssued)
  const original = issued.find((order) => order.id === line.orderId) ?? (line.state === 'open' ? issued[0] : undefined)
  if (!original || line.state === 'replaced') throw conflict('salaryLine.problem.notOrdered')
  if (editions.some(({state}) => state === 'drafted')) throw conflict('salaryLine.problem.beingAmended')
  const [{recorded} = line] = (await readRecords(tx.db, round, line.officialId)).people
  const stored = {recorded, answers: JSON.stringify(input.answers)}
  const {ownPercent, remark} = input
  const next = {...line, ...stored, ...judged(stored, await judgingOf(deps, tx.db, round)), ownPercent, remark}
  if (next.verdict === 'unanswered')
    throw invalid(reasonsOf(next).map((reason) => ({field: '', message: {key: `salaryLine.asks.${reason}`}})))
  if (!isOrderedHere(next) && line.state === 'open') throw invalidField('', 'salaryLine.problem.same')
  const law = await lawOf(deps, tx.db, round)
  const terms = termsOf(await pools.locked(tx, line.poolId, null))
  const percent = next.verdict === 'eligible' ? (ownPercent ?? terms.rates[cellOf(next)]) : 0
  if (percent === undefined) throw invalidField('ownPercent', 'salaryLine.problem.noRate')
  const increase = increaseAt(next, percent, law)
  const isSame = increase.raised === line.raised && increase.specialPay === line.specialPay
  if (isSame && recorded === line.recorded && next.grade === line.grade)
    throw invalidField('', 'salaryLine.problem.same')
  const amended = {...next, ...increase, edition: editions.length + 1, state: 'drafted' as const, letterSentOn: null}
  assertWithinBudget(totalsOf([...(await figuresIn(tx.db, 'poolId', line.poolId)), amended], terms, law), 'ownPercent')
  const person = await namedLine(tx.db, id)
  if (!person) throw notFound()
  const orderId = await draftOrder(
    tx,
    {
      ...headOf(round, next.retires ? 'retiring' : 'increase'),
      subject: translator('th')('salaryRound.order.amending', {name: fullName(person)}),
      cites: original.cites ?? '',
      correctsOrderId: original.id,
      lines: [orderLineOf(round, {line: amended, increase})],
    },
    [person],
  )
  await lines.add(tx, null, {...amended, orderId}, 'added', answerChanges(answersOf(line), input.answers))
  return orderId
}
