// Checks manually entered document numbers against the register. A number with a letter prefix belongs to another
// register and is not checked.
import type {Deps, Reader, Tx} from '#core'
import type {Message} from '#lib'
import type {Day} from '#thai'
import {type NumberedDocument, type RegisterKey, recordExternalDocumentNumber} from './number.actions.ts'
import {loadExternalDocumentsForRegister} from './outside.store.ts'
import {findRegisterForYear, findRegisterNumber, hasRegisterEntries, provinceName} from './register.store.ts'
import {formatDocumentNumber, parseDocumentNumber, registerYear} from './register.ts'

/**
 * A document number (`text`) and date (`on`) that a user typed in. `cited` is set if the document was issued outside
 * Mukda. In that case the register may already contain the number with the same date.
 */
type TypedNumber = {text: string; on: Day; cited?: true}

function runningNumber({text, on}: TypedNumber) {
  const {number, year} = parseDocumentNumber(text.replace(/^(?:คำสั่ง|ประกาศ)(?:จังหวัด[ก-๎]*)?\s*/, ''))
  return /^\d{1,6}$/.test(number) ? {number: Number(number), year: year ?? registerYear(on)} : null
}

/**
 * The largest jump in document numbers that is accepted without confirmation. Gaps are normal, because other units also
 * take numbers from e-saraban, the electronic correspondence system. A larger gap is probably a typing error.
 */
const maxUsualGap = 500

/**
 * Returns a confirmation question if a number is far above the register's last number, because numbering would continue
 * from there.
 */
export async function buildNumberGapWarnings(
  db: Reader,
  registerKey: RegisterKey,
  number: number,
  on: Day,
): Promise<Message[]> {
  const last = (await findRegisterForYear(db, registerKey, registerYear(on)))?.lastNumber ?? 0
  return number > last + maxUsualGap ? [{key: 'register.farAhead', values: {number, last}}] : []
}

/** Returns a problem if another document has the number. The message does not name that document. */
export async function validateEnteredDocumentNumber(
  db: Reader,
  registerKey: RegisterKey,
  typed: TypedNumber,
): Promise<Message | null> {
  const running = runningNumber(typed)
  const register = running && (await findRegisterForYear(db, registerKey, running.year))
  if (!running || !register) return null
  const next = register.lastNumber + 1
  const values = {number: formatDocumentNumber(running), next: formatDocumentNumber({number: next, year: running.year})}
  const entry = await findRegisterNumber(db, register.id, running.number)
  const holder =
    entry?.state === 'taken' ? entry : (await loadExternalDocumentsForRegister(db, register)).get(running.number)
  const isSameDocument = typed.cited && !entry?.subject && holder?.takenOn === typed.on
  if (!holder || isSameDocument) return null
  return {key: typed.cited ? 'register.problem.givenCited' : 'register.problem.givenTyped', values}
}

/** Returns a confirmation question if an entered number is far above the last number of a register that is in use. */
export async function buildEnteredNumberWarnings(
  db: Reader,
  registerKey: RegisterKey,
  typed: TypedNumber,
): Promise<Message[]> {
  const running = runningNumber(typed)
  const register = running && (await findRegisterForYear(db, registerKey, running.year))
  if (!running || !register || running.number <= register.lastNumber + maxUsualGap) return []
  // Do not warn about a gap if the register has no entries yet, because Mukda then does not know which number the
  // office has reached on paper.
  if (!(await hasRegisterEntries(db, register.id))) return []
  const values = {number: running.number, last: register.lastNumber}
  return [{key: typed.cited ? 'register.farAheadCited' : 'register.farAhead', values}]
}

/**
 * Records a manually entered order number, so that automatic numbering continues after it.
 * @throws Refusal invalid: another document has taken the number in the meantime
 */
export async function recordEnteredOrderNumber(
  tx: Tx,
  deps: Pick<Deps, 'modules'>,
  {provinceId, text}: {provinceId: string; text: string},
  holder: NumberedDocument,
): Promise<void> {
  const running = runningNumber({text, on: holder.on})
  if (!running) return
  const issuer = await provinceName(tx.db, provinceId)
  await recordExternalDocumentNumber(
    tx,
    deps,
    {provinceId, issuer, year: running.year, number: String(running.number)},
    holder,
  )
}
