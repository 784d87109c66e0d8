// Issues document numbers. A number is issued in its document's transaction, so that no number lacks a document and no
// document has two numbers.
import {type Deps, isDuplicateKeyError, type Tx} from '#core'
import {invalidField, newId, type Refusal} from '#lib'
import type {Day} from '#thai'
import {loadNumberedDocumentPaths} from './holders.ts'
import {
  deleteExternalDocumentNumber,
  findExternalDocumentNumber,
  insertExternalDocumentNumber,
  loadExternalDocumentsForRegister,
  loadExternallyIssuedProvinceDocuments,
} from './outside.store.ts'
import {
  findOrInsertRegisterKind,
  findRegisterNumber,
  insertRegisterNumbers,
  lockRegister,
  updateRegister,
  updateRegisterNumber,
} from './register.store.ts'
import {defaultRegisterKinds, formatDocumentNumber, orderRegisterCode, registerYear} from './register.ts'
import type {NumberIssueMethod, RegisterKindTable, RegisterNumberTable, RegisterTable} from './tables.ts'

/** The document that receives a number: a record in Mukda, or an outside document (`subject` is null). */
export type NumberedDocument = {subject: string | null; subjectId: string | null; label: string; on: Day}

export type DocumentNumberAndYear = {number: number; year: number}

/**
 * The number to issue: the next number, a reserved number, a skipped number, or a number from e-saraban (the
 * government's correspondence system).
 */
export type RegisterNumberRequest =
  {manner: 'next'} | {manner: 'reserved' | 'back-filled' | 'external'; number: number; reason: string | null}

export type RegisterKey = {provinceId: string; code: string}

export const buildRegisterEvent = (verb: string, {id, unitId}: Pick<RegisterTable, 'id' | 'unitId'>) => ({
  type: `registers.register.${verb}`,
  subject: 'Register',
  subjectId: id,
  unitId,
})

/**
 * Issues a document number from the province's register, for the calendar year of the document's date. The calling
 * module must check the permission.
 * @throws Refusal invalid at `number` if a number requested as a skipped one was never skipped, or if the number is in
 * use. The error then names the other document, if the user may see it.
 */
export async function issueRegisterNumber(
  tx: Tx,
  deps: Pick<Deps, 'modules'>,
  registerKey: RegisterKey,
  wanted: RegisterNumberRequest,
  holder: NumberedDocument,
): Promise<DocumentNumberAndYear> {
  const kind = await ensureRegisterKind(tx, registerKey)
  const register = await lockRegister(tx.db, kind, registerYear(holder.on))
  return issueFromLockedRegister(tx, deps, register, wanted, holder)
}

/** Returns the register type with this code, and creates it if the province does not have it yet. */
export async function ensureRegisterKind(tx: Tx, {provinceId, code}: RegisterKey): Promise<RegisterKindTable> {
  const first = defaultRegisterKinds.find((kind) => kind.code === code)
  const named = first ?? {code, nameTh: code, nameEn: code}
  return findOrInsertRegisterKind(tx.db, {...named, unitId: provinceId, recordedAt: tx.now})
}

/** Issues a number like `issueRegisterNumber`, from a register that is already locked. */
export async function issueFromLockedRegister(
  tx: Tx,
  deps: Pick<Deps, 'modules'>,
  register: RegisterTable,
  wanted: RegisterNumberRequest,
  holder: NumberedDocument,
): Promise<DocumentNumberAndYear> {
  const number = wanted.manner === 'next' ? register.lastNumber + 1 : wanted.number
  const known = wanted.manner === 'next' ? undefined : await findRegisterNumber(tx.db, register.id, number)
  if (known?.state === 'taken') throw await buildNumberInUseRefusal(tx, deps, known, register.year)
  const outsideDocument =
    wanted.manner === 'next' ? undefined : (await loadExternalDocumentsForRegister(tx.db, register)).get(number)
  if (outsideDocument) throw await buildNumberInUseRefusal(tx, deps, outsideDocument, register.year)
  if (wanted.manner === 'reserved' && known?.state !== 'reserved')
    throw invalidField('number', 'register.problem.notReserved', {number})
  if (wanted.manner !== 'reserved' && known?.state === 'reserved')
    throw invalidField('number', 'register.problem.reservedFor', {number, label: known.label})
  if (wanted.manner === 'back-filled') assertNumberWasSkipped(register, number)
  const {on, ...input} = holder
  const recorded = {...input, takenOn: on, recordedAt: tx.now, recordedByName: tx.actor.name}
  const reason = wanted.manner === 'next' ? null : wanted.reason
  if (known) await updateRegisterNumber(tx.db, known, {...recorded, state: 'taken', manner: wanted.manner, reason})
  else
    await insertRegisterNumbers(tx.db, [
      {
        ...buildRegisterNumberRow(register, number, wanted.manner),
        ...recorded,
        state: 'taken',
        reason,
        reservedBy: null,
      },
    ])
  if (wanted.manner !== 'reserved' && number > register.lastNumber)
    await updateRegister(tx.db, register, {lastNumber: number})
  tx.record({
    ...buildRegisterEvent('given', register),
    after: {
      number: formatDocumentNumber({number, year: register.year}),
      numberManner: wanted.manner,
      label: holder.label,
    },
    ...(reason === null ? {} : {reason}),
  })
  return {number, year: register.year}
}

export const buildRegisterNumberRow = ({id, unitId}: RegisterTable, number: number, manner: NumberIssueMethod) => ({
  id: newId(),
  registerId: id,
  unitId,
  number,
  manner,
  version: 1,
})

/**
 * Asserts that a number lower than the register's last number can still be issued. This is allowed only for a number
 * that was skipped after the office began keeping the register in Mukda.
 */
function assertNumberWasSkipped(register: RegisterTable, number: number): void {
  if (number > register.lastNumber)
    throw invalidField('number', 'register.problem.notPassed', {number, last: register.lastNumber})
  if (number <= register.begunAfter)
    throw invalidField('number', 'register.problem.beforeBegun', {number, last: register.begunAfter})
}

/**
 * Builds the error for a document number that is already in use. The error names the document with that number only if
 * the user may read it.
 */
async function buildNumberInUseRefusal(
  tx: Tx,
  {modules}: Pick<Deps, 'modules'>,
  {
    number,
    subject,
    subjectId,
    label,
    takenOn,
  }: Pick<RegisterNumberTable, 'subject' | 'subjectId' | 'label' | 'takenOn'> & {
    number: number | string
  },
  year: number,
): Promise<Refusal> {
  const written = formatDocumentNumber({number, year})
  const {db, ability} = tx
  const shown =
    subject === null ||
    (await loadNumberedDocumentPaths({db, modules}, ability, [{id: '', subject, subjectId}])).size > 0
  return shown
    ? invalidField('number', 'register.problem.usedBy', {number: written, label, day: takenOn})
    : invalidField('number', 'register.problem.used', {number: written})
}

/**
 * Stores the number of a document that was issued outside Mukda, as copied from the document.
 * @throws Refusal invalid at `number` if a document with that number is already recorded
 */
export async function recordExternalDocumentNumber(
  tx: Tx,
  deps: Pick<Deps, 'modules'>,
  from: {provinceId: string; issuer: string; year: number; number: string},
  {on, ...holder}: NumberedDocument,
): Promise<void> {
  const {provinceId: unitId, ...place} = from
  const known = await findExternalDocumentNumber(tx.db, {unitId, ...place})
  if (known) throw await buildNumberInUseRefusal(tx, deps, known, place.year)
  const recorded = {takenOn: on, recordedAt: tx.now, recordedByName: tx.actor.name}
  try {
    await insertExternalDocumentNumber(tx.db, {id: newId(), unitId, ...place, ...holder, ...recorded}).execute()
  } catch (error) {
    if (!isDuplicateKeyError(error)) throw error
    throw invalidField('number', 'register.problem.used', {number: formatDocumentNumber(place)})
  }
  const running = Number(place.number)
  if (
    (await loadExternallyIssuedProvinceDocuments(tx.db, unitId, place.year)).get(running)?.subjectId !==
    holder.subjectId
  )
    return
  // The province itself issued this document, so its number belongs to the province's register of orders. Reject the
  // number if that register has already assigned it to another record.
  const register = await lockRegister(
    tx.db,
    await ensureRegisterKind(tx, {provinceId: unitId, code: orderRegisterCode}),
    place.year,
  )
  const input = await findRegisterNumber(tx.db, register.id, running)
  if (input?.subject) throw await buildNumberInUseRefusal(tx, deps, input, place.year)
}

/** Releases the outside number recorded for a document that never took effect or that now has a different number. */
export async function releaseExternalDocumentNumber(tx: Tx, subject: string, subjectId: string): Promise<void> {
  await deleteExternalDocumentNumber(tx.db, subject, subjectId)
}
