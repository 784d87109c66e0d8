// Corrects manual entries in a document number register. A number that belongs to a record is corrected on that record.
import {assertVersionUnchanged, type Reader, type Tx} from '#core'
import {invalidField, notFound, orNotFound} from '#lib'
import type {Day} from '#thai'
import {buildRegisterEvent} from './number.actions.ts'
import {lockEditableRegister} from './register.actions.ts'
import {
  findRegisterNumber,
  listRegisterKinds,
  updateRegister,
  updateRegisterKind,
  updateRegisterNumber,
} from './register.store.ts'
import {formatDocumentNumber} from './register.ts'

/**
 * Loads a register entry that was made manually for a document outside Mukda.
 * @throws Refusal not-found for any other number
 */
export async function requireManualRegisterEntry(db: Reader, registerId: string, number: number) {
  const entry = Number.isSafeInteger(number) ? await findRegisterNumber(db, registerId, number) : undefined
  if (entry?.state !== 'taken' || entry.subject !== null) throw notFound()
  return entry
}

type Correction = {label: string; takenOn: Day; withdraw: boolean; reason: string; version: number}

/**
 * Corrects or withdraws a manual register entry. A withdrawal releases the number, which can then be issued as a
 * skipped number.
 * @throws Refusal invalid; conflict
 */
export async function correctRegisterEntry(
  tx: Tx,
  registerId: string,
  number: number,
  input: Correction,
): Promise<void> {
  const {label, takenOn, withdraw, reason, version} = input
  const register = await lockEditableRegister(tx, registerId)
  const entry = await requireManualRegisterEntry(tx.db, registerId, number)
  assertVersionUnchanged(entry, version)
  await updateRegisterNumber(tx.db, entry, withdraw ? {state: 'released', reason} : {label, takenOn})
  tx.record({
    ...buildRegisterEvent(withdraw ? 'entry-withdrawn' : 'entry-corrected', register),
    before: {label: entry.label, day: entry.takenOn},
    after: {number: formatDocumentNumber({number, year: register.year}), ...(!withdraw && {label, day: takenOn})},
    reason,
  })
}

type Names = {nameTh: string; nameEn: string; version: number}

/**
 * Renames a type of document number register, such as the register of outgoing letters. The new name applies to its
 * registers of all years.
 * @throws Refusal invalid; conflict
 */
export async function renameRegisterKind(tx: Tx, registerId: string, {version, ...names}: Names): Promise<void> {
  const register = await lockEditableRegister(tx, registerId)
  assertVersionUnchanged(register, version)
  const kinds = await listRegisterKinds(tx.db, register.unitId)
  const kind = orNotFound(kinds.find(({id}) => id === register.kindId))
  if (kinds.some((other) => other !== kind && other.nameTh === names.nameTh))
    throw invalidField('nameTh', 'register.problem.kindThere')
  await updateRegisterKind(tx.db, kind, names)
  await updateRegister(tx.db, register, {})
  const logged = ({nameTh, nameEn}: typeof names) => ({name: `${nameTh} (${nameEn})`})
  tx.record({...buildRegisterEvent('renamed', register), before: logged(kind), after: logged(names)})
}
