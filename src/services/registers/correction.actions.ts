// Corrects manual entries in a document number register. A number that belongs to a record is corrected on that record.
import {assertUnchanged, type Reader, type Tx} from '#core'
import {invalidField, notFound, orNotFound} from '#lib'
import type {Day} from '#thai'
import {eventOf} from './number.actions.ts'
import {assertDayOf, registerFor} from './register.actions.ts'
import {kindsOf, numberIn, updateKind, updateNumber, updateRegister} from './register.store.ts'
import {writtenNumber} from './register.ts'

/**
 * Loads a register entry that was made manually for a document outside Mukda.
 * @throws Refusal not-found for any other number
 */
export async function typedEntry(db: Reader, registerId: string, number: number) {
  const entry = Number.isSafeInteger(number) ? await numberIn(db, registerId, number) : undefined
  if (entry?.state !== 'taken' || entry.subject !== null) throw notFound()
  return entry
}

type Correction = {label: string; takenOn: Day; withdraw: boolean; reason: string; version: number}

/**
 * Corrects or withdraws a manual register entry. A withdrawal releases the number, which can then be issued as a
 * skipped number.
 * @throws Refusal invalid; conflict
 */
export async function correctNumber(tx: Tx, registerId: string, number: number, input: Correction): Promise<void> {
  const {label, takenOn, withdraw, reason, version} = input
  const register = await registerFor(tx, registerId)
  const entry = await typedEntry(tx.db, registerId, number)
  assertUnchanged(entry, version)
  assertDayOf(tx, register, takenOn)
  await updateNumber(tx.db, entry, withdraw ? {state: 'released', reason} : {label, takenOn})
  tx.record({
    ...eventOf(withdraw ? 'entry-withdrawn' : 'entry-corrected', register),
    before: {label: entry.label, day: entry.takenOn},
    after: {number: writtenNumber({number, year: register.year}), ...(!withdraw && {label, day: takenOn})},
    reason,
  })
}

type Names = {nameTh: string; nameEn: string; version: number}

/** Renames the register's kind, for all its years. @throws Refusal invalid; conflict */
export async function renameKind(tx: Tx, registerId: string, {version, ...names}: Names): Promise<void> {
  const register = await registerFor(tx, registerId)
  assertUnchanged(register, version)
  const kinds = await kindsOf(tx.db, register.unitId)
  const kind = orNotFound(kinds.find(({id}) => id === register.kindId))
  if (kinds.some((other) => other !== kind && other.nameTh === names.nameTh))
    throw invalidField('nameTh', 'register.problem.kindThere')
  await updateKind(tx.db, kind, names)
  await updateRegister(tx.db, register, {})
  const logged = ({nameTh, nameEn}: typeof names) => ({name: `${nameTh} (${nameEn})`})
  tx.record({...eventOf('renamed', register), before: logged(kind), after: logged(names)})
}
