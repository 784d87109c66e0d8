// Checks and stores the correction of a signature, whichever paper bears it.

import {type Deps, type Tx, translator} from '#core'
import {conflict, type Problem, pluckIds} from '#lib'
import type {Day} from '#thai'
import {buildFieldError} from '#web/fields'
import {toPaperEventFields} from './signature.actions.ts'
import {listSignaturesWithScan, stampRecording, updateSignature} from './signature.store.ts'
import {buildSignatureEvent, parseScanIds} from './signature.ts'
import {isCorrecting, type SignatureEditor, type SignatureInput} from './signature-editor.ts'
import {hasInterestInDocument} from './signer/policy.ts'
import {validateSignerPost} from './signer/signer.field.ts'
import type {SignatureTable} from './tables.ts'
import {verifySignature} from './verification.actions.ts'

type Editor = SignatureEditor

/** Lists the names of the values that the input changes. */
const listChangedValues = ({values}: Editor, input: object): string[] =>
  Object.entries(values).flatMap(([name, value]) =>
    (Reflect.get(input, name) ?? null) === (value ?? null) ? [] : name,
  )

/** Validates what all corrections share. A reason is required unless the user only adds something. */
export function validateCorrection(editor: Editor, input: Partial<SignatureInput>, today: Day): Problem[] {
  const {values} = editor
  const scans = editor.listScans?.(translator('th')) ?? []
  const {doneOn, wrongScans = [], reason} = input
  const isReplacing =
    listChangedValues(editor, input).some((name) => values[name] !== null && Reflect.get(input, name) !== undefined) ||
    wrongScans.length > 0 ||
    editor.replacesScan?.(input)
  return [
    ...(doneOn && doneOn > today ? [buildFieldError('doneOn', 'paperRecord.problem.notYet')] : []),
    ...validateSignerPost(input),
    ...(wrongScans.every((id) => pluckIds(scans).includes(id))
      ? []
      : [buildFieldError('wrongScans', 'form.choiceUnknown')]),
    ...(isCorrecting(editor) && isReplacing && reason === null
      ? [buildFieldError('reason', 'paperRecord.problem.reason')]
      : []),
  ]
}

/**
 * Records or corrects a signature. The signer is checked again if the signer or the date changes, or if a scan is
 * removed that a second person had to compare.
 * @throws Refusal invalid; conflict
 */
export async function correctSignature(outer: Tx, deps: Deps, editor: Editor, input: SignatureInput): Promise<void> {
  // A correction may record signatures again, but it brings no new paper, so it must not violate an invariant.
  const tx: Tx = isCorrecting(editor) ? {...outer, recordsSignedPaper() {}} : outer
  tx.recordsSignedPaper()
  const {signature, power} = editor
  const {wrongScans, reason} = input
  const changed = listChangedValues(editor, input)
  if (changed.length + input.scans.length + wrongScans.length === 0) throw conflict('paperRecord.problem.unchanged')
  const columns = (['doneOn', 'paperNumber', 'signerChanges'] as const).filter((name) => changed.includes(name))
  const changes = Object.fromEntries(columns.map((name) => [name, input[name]]))
  const doneOn = editor.findSigningDay?.(input) ?? input.doneOn ?? signature?.doneOn ?? tx.today
  const paper = {doneOn, paperNumber: input.paperNumber, signer: input.signer}
  const {signerCapacity, signerPost} = input
  if (changed.length > 0) await editor.correctRecord?.(tx, {...paper, signerCapacity, signerPost})

  const losesGuardedScan =
    wrongScans.length > 0 && (Boolean(signature?.comparedByName) || hasInterestInDocument(tx.actor, power ?? {}))
  const isSignedAnew = losesGuardedScan || changed.some((name) => /^(doneOn|signer(Capacity|Post)?)$/.test(name))
  if (power && isSignedAnew) {
    const fileIds = parseScanIds(signature).filter((id) => !wrongScans.includes(id))
    const facts = losesGuardedScan ? [{label: 'paperComparison.scanRemoved', value: reason ?? ''}] : []
    const stated = {...editor.target, ...input, ...paper}
    Object.assign(changes, await verifySignature(tx, deps, stated, {power, fileIds, facts}))
  }
  await editor.save(tx, changes, input)
}

type ScanChanges = {added: readonly string[]; wrongScans: readonly string[]}

/** Puts new scans in place of wrong ones, in every signature that shares them. Returns the signature's own scans. */
export async function replaceScanIds(tx: Tx, signature: SignatureTable | undefined, {added, wrongScans}: ScanChanges) {
  const replace = (row: SignatureTable | undefined) =>
    JSON.stringify([...new Set([...parseScanIds(row).filter((id) => !wrongScans.includes(id)), ...added])])
  for (const fileId of wrongScans)
    for (const other of await listSignaturesWithScan(tx.db, fileId))
      if (other.id !== signature?.id) await updateSignature(tx.db, other, {scans: replace(other)})
  return replace(signature)
}

/**
 * Stores the corrected columns of a signature that auditors review, with its event. After an earlier date or another
 * signer it counts as recorded now, and so returns to the top of their list.
 */
export async function saveCorrection(
  tx: Tx,
  before: SignatureTable,
  changes: Partial<SignatureTable>,
  {reason, added = [], wrongScans = []}: Partial<ScanChanges> & {reason: string | null},
): Promise<void> {
  const after = {...before, ...changes}
  const isRestated = (after.doneOn ?? '') < (before.doneOn ?? '') || after.signer !== before.signer
  const scans = await replaceScanIds(tx, before, {added, wrongScans})
  await updateSignature(tx.db, before, {...changes, ...(isRestated && stampRecording(tx)), scans})
  const was = toPaperEventFields(before)
  const is = toPaperEventFields(after)
  const changed = (Object.keys(is) as (keyof typeof is)[]).filter((name) => was[name] !== is[name])
  if (after.lines === before.lines && changed.length === 0) return
  const pick = (fields: typeof is) => Object.fromEntries(changed.map((name) => [name, fields[name]]))
  // The signer's name tells which of a record's signatures was corrected.
  const fields = {before: pick(was), after: {paperSigner: is.paperSigner, ...pick(is)}}
  tx.record({...buildSignatureEvent('corrected', before), ...fields, ...(reason && {reason})})
}
