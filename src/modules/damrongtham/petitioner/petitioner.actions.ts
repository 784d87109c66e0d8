import {z} from 'zod'
import {can, type Tx} from '#core'
import {conflict, type Keys} from '#lib'
import {filesOfRecord} from '#services/files'
import {newReceiptCode, receiptHash} from '#services/portal'
import type {State} from '#web'
import {choices, problemAt, readForm, requiredText, withCrossChecks} from '#web/fields'
import {petitionerFrom, petitionerInput, petitionerProblems} from '../entry/entry.ts'
import {matters, petitionerOf, petitioners} from '../matter/matter.store.ts'
import {matterSubject} from '../matter/matter.ts'
import {type Identity, identityOf, isUnknown, petitionerSubject, sealedIdentity} from '../matter/petitioner.ts'
import {hideFromAgencies, sealStoredFiles} from './secrecy.actions.ts'

type Body = State['body']

export const identityParts = ['name', 'phone', 'address', 'email'] as const

const reasonInput = z.object({reason: requiredText(500)})

/** After a reveal the copy of a letter can be printed, and sealed files fetched, for so long. */
export const revealMinutes = 15

export const revealedSince = (now: string): string => new Date(Date.parse(now) - revealMinutes * 60_000).toISOString()

/** The head also gets the sealed files. @throws Refusal forbidden; invalid; conflict: nothing is known of him */
export async function revealPetitioner(tx: Tx, keys: Keys, id: string, body: Body) {
  const matter = await matters.lockForUpdate(tx, id, 'edit', null)
  const {reason} = readForm(reasonInput, body)
  const identity = identityOf(keys, await petitionerOf(tx.db, id))
  const opensFiles = can(tx.ability, 'settle', matterSubject, matter)
  const files = opensFiles ? await filesOfRecord(tx.db, petitionerSubject, id) : []
  if (!identity && files.length === 0) throw conflict('desk.problem.nobody')
  matters.tell(tx, matter, 'revealed', {reason})
  return {identity, hasFiles: files.length > 0}
}

/** The old code ends. Who left nothing by which to know him cannot show that the matter is his. */
export async function replaceCode(tx: Tx, keys: Keys, id: string, body: Body): Promise<string> {
  const matter = await matters.lockForUpdate(tx, id, 'edit', null)
  const {reason} = readForm(reasonInput, body)
  const row = await petitionerOf(tx.db, id)
  const code = newReceiptCode()
  if (row.identitySealed === null) throw conflict('desk.problem.nobody')
  await petitioners.change(tx, row, {receiptHash: receiptHash(keys, code)}, 'code-replaced', {
    unitId: matter.unitId,
    reason,
  })
  return code
}

const contactInput = petitionerInput.extend({...reasonInput.shape, erase: choices(identityParts)})

/** What is not typed stays, so nobody has to see it in order to correct it. Only the head ends a secrecy. */
export async function correctPetitioner(tx: Tx, keys: Keys, id: string, body: Body): Promise<void> {
  const matter = await matters.lockForUpdate(tx, id, 'edit', Number(body.version))
  const row = await petitionerOf(tx.db, id)
  const was = identityOf(keys, row)
  const merged = (read: Partial<z.output<typeof contactInput>>) =>
    Object.fromEntries(
      identityParts.map((part) => [part, read[part] ?? (read.erase?.includes(part) ? null : (was?.[part] ?? null))]),
    ) as Identity
  const staysSecret = matter.petitionerKind === 'secret' && !can(tx.ability, 'settle', matterSubject, matter)
  const input = withCrossChecks(contactInput, (read) => [
    ...(staysSecret && read.petitionerKind !== 'secret' ? [problemAt('petitionerKind', 'desk.problem.headOnly')] : []),
    ...petitionerProblems({...read, ...merged(read)}),
  ])
  const values = readForm(input, body)
  const {identity, columns} = petitionerFrom({...values, ...merged(values)})
  const none = {identitySealed: null, nameIndex: null, phoneIndex: null}
  // what a lost key has sealed stays until something is typed in its place
  if (identity || was) await petitioners.update(tx, row, identity ? sealedIdentity(keys, id, identity) : none)
  await matters.change(tx, matter, columns, 'petitioner-corrected', {reason: values.reason})
  if (!isUnknown(columns)) return
  await sealStoredFiles(tx, keys, matter)
  await hideFromAgencies(tx, keys, matter)
}
