import {differs, type Tx} from '#core'
import {conflict} from '#lib'
import {provinceUnit} from '#modules/compliance'
import type {ManualInput} from './permission.fields.ts'
import {manuals} from './permission.store.ts'

/** @returns its id */
export async function publishManual(tx: Tx, input: ManualInput): Promise<string> {
  const unitId = (await provinceUnit(tx.db)) ?? ''
  const row = {...input, unitId, edition: 1, state: 'current', publishedOn: tx.today} as const
  return manuals.add(tx, 'edit', row, 'published')
}

/** A change is the next edition, also of one that was withdrawn. @returns its id @throws Refusal conflict */
export async function reviseManual(tx: Tx, id: string, input: ManualInput): Promise<string> {
  const old = await manuals.lockForUpdate(tx, id, 'edit', null)
  if (old.state === 'replaced') throw conflict('manual.replaced')
  if (old.state === 'current' && !differs(old, input)) return id
  await manuals.change(tx, old, {state: 'replaced'}, 'replaced')
  const edition = {unitId: old.unitId, firstId: old.firstId ?? id, edition: old.edition + 1}
  return manuals.add(tx, null, {...input, ...edition, state: 'current', publishedOn: tx.today}, 'published')
}

export async function withdrawManual(tx: Tx, id: string): Promise<void> {
  const manual = await manuals.lockForUpdate(tx, id, 'edit', null)
  if (manual.state !== 'current') throw conflict('manual.notCurrent')
  await manuals.change(tx, manual, {state: 'withdrawn'}, 'withdrawn')
}
