import {type Ability, can, type Deps, type Tx} from '#core'
import {conflict, invalidField, newId, notFound, orNotFound} from '#lib'
import type {Day} from '#thai'
import {
  buildRegisterEvent,
  buildRegisterNumberRow,
  type DocumentNumberAndYear,
  ensureRegisterKind,
  issueFromLockedRegister,
  type RegisterNumberRequest,
} from './number.actions.ts'
import {loadExternalDocumentsForRegister} from './outside.store.ts'
import {
  findNextFreeNumbers,
  findRegisterNumber,
  insertRegisterKind,
  insertRegisterNumbers,
  listRegisterKinds,
  lockRegister,
  lockRegisterById,
  updateRegister,
  updateRegisterNumber,
  visibleRegister,
} from './register.store.ts'
import {defaultRegisterKinds, formatDocumentNumber} from './register.ts'
import type {RegisterTable} from './tables.ts'

/** Creates any of a year's registers that do not exist yet. */
export async function createYearRegisters(tx: Tx, provinceId: string, year: number): Promise<void> {
  tx.require('edit', 'Register', {unitId: provinceId})
  for (const {code} of defaultRegisterKinds) await ensureRegisterKind(tx, {provinceId, code})
  for (const kind of await listRegisterKinds(tx.db, provinceId)) {
    if (kind.closed === 1) continue
    tx.record(buildRegisterEvent('begun', await lockRegister(tx.db, kind, year)))
  }
}

/**
 * Reserves the next `count` document numbers. Automatic numbering skips them, and each can later be assigned to a
 * document or released.
 * @returns the reserved numbers
 */
export async function reserveNumbers(
  tx: Tx,
  registerId: string,
  {count, label}: {count: number; label: string},
): Promise<number[]> {
  const register = await lockEditableRegister(tx, registerId)
  const numbers = await findNextFreeNumbers(tx.db, register, count)
  await insertRegisterNumbers(
    tx.db,
    numbers.map((number) => ({
      ...buildRegisterNumberRow(register, number, 'reserved'),
      state: 'reserved' as const,
      reason: null,
      reservedBy: tx.actor.accountId,
      subject: null,
      subjectId: null,
      label,
      takenOn: tx.today,
      recordedAt: tx.now,
      recordedByName: tx.actor.name,
    })),
  )
  await updateRegister(tx.db, register, {lastNumber: Math.max(...numbers)})
  tx.record({...buildRegisterEvent('reserved', register), after: {number: `${numbers[0]}–${numbers.at(-1)}`, label}})
  return numbers
}

/** Releases a reserved number that is not needed. It may be given to something else later, with a reason. */
export async function releaseNumber(tx: Tx, registerId: string, number: number): Promise<void> {
  const register = await lockEditableRegister(tx, registerId)
  const known = await findRegisterNumber(tx.db, register.id, number)
  if (known?.state !== 'reserved') throw conflict('register.problem.changed')
  await updateRegisterNumber(tx.db, known, {state: 'released'})
  tx.record({
    ...buildRegisterEvent('released', register),
    after: {number: formatDocumentNumber({number, year: register.year})},
  })
}

/** Issues a register number for a document that was written outside Mukda and has no record here. */
export async function issueNumberForExternalDocument(
  tx: Tx,
  deps: Pick<Deps, 'modules'>,
  registerId: string,
  wanted: RegisterNumberRequest,
  {label, takenOn}: {label: string; takenOn: Day},
): Promise<DocumentNumberAndYear> {
  const register = await lockEditableRegister(tx, registerId)
  return issueFromLockedRegister(tx, deps, register, wanted, {subject: null, subjectId: null, label, on: takenOn})
}

/**
 * Sets the last number issued before Mukda took over the register. Numbers issued since then are kept.
 * @throws Refusal conflict, invalid
 */
export async function setLastNumberIssuedBeforeMukda(
  tx: Tx,
  registerId: string,
  {lastNumber, reason, version}: {lastNumber: number; reason: string | null; version: number},
): Promise<void> {
  const register = await lockEditableRegister(tx, registerId)
  if (register.version !== version) throw conflict('register.problem.changed')
  await continueRegisterNumberingAfter(tx, register, lastNumber, 'lastNumber', reason)
}

/**
 * Sets a document number register to continue with the number after `lastNumber`. The caller must have locked the
 * register. `field` names the form field on which to show a validation error.
 */
export async function continueRegisterNumberingAfter(
  tx: Tx,
  register: RegisterTable,
  lastNumber: number,
  field: string,
  reason: string | null = null,
): Promise<void> {
  const last = Math.max(0, ...(await loadExternalDocumentsForRegister(tx.db, register)).keys())
  if (lastNumber < last) throw invalidField(field, 'register.problem.belowRecorded', {last})
  await updateRegister(tx.db, register, {lastNumber, begunAfter: lastNumber})
  tx.record({
    ...buildRegisterEvent('settled', register),
    before: {number: register.begunAfter},
    after: {number: lastNumber},
    ...(reason ? {reason} : {}),
  })
}

/** Adds another kind of numbered document, with its register of the year. */
export async function addRegisterKind(
  tx: Tx,
  provinceId: string,
  {nameTh, nameEn}: {nameTh: string; nameEn: string},
  year: number,
): Promise<string> {
  tx.require('edit', 'Register', {unitId: provinceId})
  const known = await listRegisterKinds(tx.db, provinceId)
  if (known.some((kind) => kind.nameTh === nameTh)) throw invalidField('nameTh', 'register.problem.kindThere')
  const id = newId()
  const kind = {id, unitId: provinceId, code: id, nameTh, nameEn, closed: 0, recordedAt: tx.now, version: 1}
  await insertRegisterKind(tx.db, kind).execute()
  const register = await lockRegister(tx.db, kind, year)
  tx.record({...buildRegisterEvent('kind-added', register), after: {name: nameTh}})
  return register.id
}

export async function lockEditableRegister(tx: Tx, id: string): Promise<RegisterTable> {
  if (!(await visibleRegister(tx.db, tx.ability, id))) throw notFound()
  const register = orNotFound(await lockRegisterById(tx.db, id))
  tx.require('edit', 'Register', register)
  return register
}

export const canEditRegister = (ability: Ability, unitId: string): boolean => can(ability, 'edit', 'Register', {unitId})
