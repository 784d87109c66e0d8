import {z} from 'zod'
import {differs, type Tx} from '#core'
import {conflict} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {baht, readForm, requiredText, wholeNumber, words} from '#web/fields'
import type {Body} from '../counter/step.ts'
import {manuals} from './permission.store.ts'

const mostLines = 40

const list = words(240)
  .refine((lines) => lines.length <= mostLines, {message: 'manual.tooManyLines', params: {max: mostLines}})
  .transform((lines) => JSON.stringify(lines))

const manualForm = z.object({
  title: requiredText(240),
  agency: requiredText(240),
  steps: list,
  papers: list,
  days: wholeNumber(1, 730),
  fee: baht({zero: true}),
})

/** @returns its id */
export async function publishManual(tx: Tx, body: Body): Promise<string> {
  const unitId = (await provinceUnit(tx.db)) ?? ''
  const row = {...readForm(manualForm, body), unitId, edition: 1, state: 'current', publishedOn: tx.today} as const
  return manuals.add(tx, 'edit', row, 'published')
}

/** A change is the next edition, also of one that was withdrawn. @returns its id @throws Refusal conflict */
export async function reviseManual(tx: Tx, id: string, body: Body): Promise<string> {
  const old = await manuals.lockForUpdate(tx, id, 'edit', null)
  if (old.state === 'replaced') throw conflict('manual.replaced')
  const input = readForm(manualForm, body)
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
