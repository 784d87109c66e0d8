import {assertVersionUnchanged, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {type AttachResult, attachUploads} from '#services/files'
import {field, type Input, type Upload} from '#web'
import {standardEvidence} from './evidence.store.ts'
import {evidenceSubject} from './evidence.ts'

export const evidenceFields = {
  conforms: field.radios(['yes', 'no'], 'readiness.conforms'),
  words: field.textarea(4000, {help: 'readiness.evidence.wordsHelp'}),
  fromDay: field.date(),
  toDay: field.date({optional: true}),
}
type NewEvidence = Input<typeof evidenceFields>

type EvidenceTarget = {unitId: string; edition: string; standard: string}

/**
 * Adds evidence for a standard, with its attachments.
 * @throws Refusal forbidden; invalid when the start date is in the future, or a file cannot be stored
 */
export async function addEvidence(
  tx: Tx,
  of: EvidenceTarget,
  {conforms, ...input}: NewEvidence,
  uploads: readonly Upload[],
): Promise<AttachResult> {
  tx.require('add', evidenceSubject, of)
  if (input.fromDay > tx.today) throw invalidField('fromDay', 'audit.problem.notYet')
  const row = {...of, ...input, conforms: conforms === 'yes' ? 1 : 0}
  const id = await standardEvidence.add(tx, 'add', row, 'added', {after: {conforms}})
  return attachUploads(tx, uploads, {subject: evidenceSubject, subjectId: id, unitId: of.unitId})
}

/**
 * Withdraws evidence, so that it stops counting from the stated date, or else from today.
 * @throws Refusal not-found; forbidden; conflict when it was withdrawn or changed meanwhile
 */
export const evidenceWithdrawal = standardEvidence.withdrawal({
  async lock(tx, id, version) {
    const row = await standardEvidence.lockForUpdate(tx, id, 'add', null)
    // The version is not checked for withdrawn evidence, because the guard's 'already withdrawn' error is more helpful
    // than 'changed meanwhile'.
    if (row.withdrawnOn === null && version !== null) assertVersionUnchanged(row, version)
    return row
  },
  guard(_, {withdrawnOn}) {
    if (withdrawnOn !== null) throw conflict('readiness.problem.withdrawn')
  },
  async apply(tx, row, {reason, withdrawnOn}: ReasonOnlyInput & {withdrawnOn?: string | null}) {
    if (withdrawnOn && withdrawnOn > tx.today) throw invalidField('withdrawnOn', 'audit.problem.notYet')
    const how = {withdrawnOn: withdrawnOn ?? tx.today, withdrawnReason: reason, withdrawnByName: tx.actor.name}
    await standardEvidence.change(tx, row, how, 'withdrawn', {reason})
  },
})
