// Puts right what was typed into a register by hand. A number that a record holds is corrected on that record.
import {assertUnchanged, type Reader, type Tx} from '#core'
import {invalidField, notFound, orNotFound} from '#lib'
import type {Day} from '#thai'
import {eventOf} from './number.actions.ts'
import {assertDayOf, registerFor} from './register.actions.ts'
import {kindsOf, numberIn, updateKind, updateNumber, updateRegister} from './register.store.ts'
import {writtenNumber} from './register.ts'

/** @throws Refusal not-found, unless the number was given to a document outside this program */
export async function typedEntry(db: Reader, registerId: string, number: number) {
  const entry = Number.isSafeInteger(number) ? await numberIn(db, registerId, number) : undefined
  if (entry?.state !== 'taken' || entry.subject !== null) throw notFound()
  return entry
}

type Correction = {label: string; takenOn: Day; withdraw: boolean; reason: string; version: number}

/** A withdrawn entry frees its number, which can then be given late. @throws Refusal invalid; conflict */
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
