// The fields of a committee's forms, and the changes that they make.
import {assertVersionUnchanged, type Tx} from '#core'
import {conflict} from '#lib'
import {field, type Input, type VersionedInput} from '#web'
import {requiredChoice} from '#web/fields'
import type {CommitteeTable} from '../tables.ts'
import {committees} from './committee.store.ts'
import {committeeKinds} from './committee-kind.ts'
import {syncCommitteeAccess} from './member-access.actions.ts'

export const committeeLetterField = field.text(255, {
  label: 'committee.letter',
  help: 'committee.letterHelp',
  optional: true,
})
export const committeeReasonField = field.textarea(2000, {label: 'committee.reason'})

export const committeeDetailFields = {
  name: field.text(255, {label: 'committee.name', help: 'committee.nameHelp'}),
  establishedOn: field.date({label: 'committee.establishedOn', optional: true}),
  letter: committeeLetterField,
}

export const newCommitteeFields = {
  kind: field.custom(
    {kind: 'select', label: 'committee.kind', help: 'committee.kindHelp'},
    requiredChoice(committeeKinds),
  ),
  unitId: field.reference({label: 'committee.unitId', help: 'committee.unitHelp'}),
  ...committeeDetailFields,
}
type NewCommittee = Input<typeof newCommitteeFields>

type CommitteeChange = VersionedInput<typeof committeeDetailFields>

export const committeeClosureFields = {
  closedOn: field.date({label: 'committee.closedOn'}),
  reason: committeeReasonField,
}
type CommitteeClosure = VersionedInput<typeof committeeClosureFields>

/**
 * Locks the committee for a change by its secretary.
 * @throws Refusal not-found; forbidden; conflict when it is closed
 */
export async function lockEditableCommittee(tx: Tx, id: string): Promise<CommitteeTable> {
  const row = await committees.lockForUpdate(tx, id, 'edit', null)
  if (row.closedOn !== null) throw conflict('committee.problem.isClosed')
  return row
}

/**
 * Creates a committee.
 * @returns the committee's ID
 * @throws Refusal invalid at `unitId`: the user does not manage this office's committees
 */
export const establishCommittee = (tx: Tx, input: NewCommittee): Promise<string> =>
  committees.add(tx, 'edit', input, 'established')

export async function changeCommittee(tx: Tx, id: string, {version, ...changes}: CommitteeChange): Promise<void> {
  const row = await lockEditableCommittee(tx, id)
  assertVersionUnchanged(row, version)
  await committees.change(tx, row, changes)
}

/**
 * Closes a committee from a date and ends its members' access. Its records are kept.
 * @throws Refusal invalid at `closedOn`
 */
export async function closeCommittee(tx: Tx, id: string, {closedOn, reason, version}: CommitteeClosure): Promise<void> {
  const row = await lockEditableCommittee(tx, id)
  assertVersionUnchanged(row, version)
  await committees.change(tx, row, {closedOn, closedReason: reason}, 'closed', {reason})
  await syncCommitteeAccess(tx, {...row, closedOn})
}

/**
 * Undoes a committee's closure that was entered by mistake.
 * @throws Refusal conflict
 */
export async function reopenCommittee(tx: Tx, id: string, reason: string, version: number): Promise<void> {
  const row = await committees.lockForUpdate(tx, id, 'edit', version)
  if (row.closedOn === null) throw conflict('committee.problem.notClosed')
  await committees.change(tx, row, {closedOn: null, closedReason: null}, 'reopened', {reason})
  await syncCommitteeAccess(tx, {...row, closedOn: null})
}
