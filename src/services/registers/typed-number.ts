// A number that somebody types must agree with the register. One with letters before it belongs to another book.
import type {Deps, Reader, Tx} from '#core'
import type {Message} from '#lib'
import type {Day} from '#thai'
import {type Holder, recordOutsideNumber, type Which} from './number.actions.ts'
import {outsideDocumentsIn} from './outside.store.ts'
import {hasNumbers, numberIn, provinceName, registerOf} from './register.store.ts'
import {readPaperNumber, registerYear, writtenNumber} from './register.ts'

/** `cited`: the document was issued outside the program, so the register may have it already, under its day. */
type TypedNumber = {text: string; on: Day; cited?: true}

function runningNumber({text, on}: TypedNumber) {
  const {number, year} = readPaperNumber(text.replace(/^(?:คำสั่ง|ประกาศ)(?:จังหวัด[ก-๎]*)?\s*/, ''))
  return /^\d{1,6}$/.test(number) ? {number: Number(number), year: year ?? registerYear(on)} : null
}

/** Null unless the register has given the number to another document, or has not reached it. It names no document. */
export async function typedNumberProblem(db: Reader, which: Which, typed: TypedNumber): Promise<Message | null> {
  const running = runningNumber(typed)
  const register = running && (await registerOf(db, which, running.year))
  if (!running || !register) return null
  const next = register.lastNumber + 1
  const values = {number: writtenNumber(running), next: writtenNumber({number: next, year: running.year})}
  const entry = await numberIn(db, register.id, running.number)
  const holder = entry?.state === 'taken' ? entry : (await outsideDocumentsIn(db, register)).get(running.number)
  const isSameDocument = typed.cited && !entry?.subject && holder?.takenOn === typed.on
  const problem = (name: string) => ({key: `register.problem.${name}${typed.cited ? 'Cited' : 'Typed'}`, values})
  if (holder) return isSameDocument ? null : problem('given')
  // a register that has given no number yet does not know where the office's book stands
  const isInUse = await hasNumbers(db, register.id)
  return isInUse && running.number > (typed.cited ? register.lastNumber : next) ? problem('ahead') : null
}

/**
 * Records a typed order number, so that the register of orders continues after it.
 * @throws Refusal invalid: another document took it meanwhile
 */
export async function recordTypedOrderNumber(
  tx: Tx,
  deps: Pick<Deps, 'modules'>,
  {provinceId, text}: {provinceId: string; text: string},
  holder: Holder,
): Promise<void> {
  const running = runningNumber({text, on: holder.on})
  if (!running) return
  const issuer = await provinceName(tx.db, provinceId)
  await recordOutsideNumber(tx, deps, {provinceId, issuer, year: running.year, number: String(running.number)}, holder)
}
