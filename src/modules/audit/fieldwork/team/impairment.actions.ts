// Impairments that auditors declare themselves, and the chief auditor's disclosure of his own to the governor.

import {assertUnchanged, type Reasoned, type Tx} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import type {Day} from '#thai'
import {engagementFor} from '../engagement/engagement.actions.ts'
import {engagements} from '../engagement/engagement.store.ts'
import {impairments, impairmentsOf} from './impairment.store.ts'
import {type Impairment, keyOf} from './impairment.ts'
import type {Disclosure} from './team.fields.ts'

/**
 * Declares an impairment of the auditor's own objectivity. Nobody can do this for him.
 * @throws Refusal forbidden; invalid at `declaredOn`
 */
export async function declareImpairment(
  tx: Tx,
  id: string,
  {what, declaredOn}: {what: string; declaredOn: Day},
): Promise<void> {
  const row = await engagementFor(tx, id, 'work', null)
  const officialId = tx.actor.officialId ?? ''
  tx.require('declare', 'Impairment', {officialId, unitId: row.unitId})
  if (declaredOn > tx.today) throw invalidField('declaredOn', 'audit.problem.notYet')
  const {unitId} = row
  await impairments.add(tx, {engagementId: id, officialId, kind: 'declared', what, declaredOn}, 'declared', {unitId})
  engagements.tell(tx, row, 'impairment-declared', {after: {auditor: tx.actor.name}})
}

/** Ends an impairment on a day, with a reason. @throws Refusal invalid at `endedOn`; conflict: changed meanwhile */
export async function endImpairment(
  tx: Tx,
  id: string,
  impairmentId: string,
  {endedOn, endReason, version}: {endedOn: Day; endReason: string; version: number},
): Promise<void> {
  const row = await engagementFor(tx, id, 'work', null)
  const impairment = await impairments.locked(tx, impairmentId, null, {engagementId: id, kind: 'declared'})
  tx.require('declare', 'Impairment', {officialId: impairment.officialId, unitId: row.unitId})
  assertUnchanged(impairment, version)
  if (impairment.endedOn !== null) throw conflict('refusal.changed')
  if (endedOn < impairment.declaredOn) throw invalidField('endedOn', 'team.problem.endsBeforeDeclared')
  const more = {unitId: row.unitId, reason: endReason}
  await impairments.change(tx, impairment, {endedOn, endReason}, 'ended', more)
  engagements.tell(tx, row, 'impairment-ended', {after: {auditor: tx.actor.name, toDay: endedOn}})
}

/**
 * Records that the chief auditor disclosed his own impairment to the governor, and how the work is safeguarded.
 * @returns the id of the record from which the memorandum is printed
 * @throws Refusal not-found, forbidden; conflict: it comes from earlier work, which always bars, or is disclosed
 * already; invalid at `disclosedOn`
 */
export async function discloseImpairment(
  tx: Tx,
  id: string,
  key: string,
  {version, ...input}: Disclosure,
): Promise<string> {
  const row = await engagementFor(tx, id, 'lead', null)
  const officialId = tx.actor.officialId ?? ''
  tx.require('disclose', 'Impairment', {officialId, unitId: row.unitId})
  const impairment = (await impairmentsOf(tx.db, row, [officialId], tx.today)).find((each) => keyOf(each) === key)
  if (!impairment) throw notFound()
  if (impairment.kind === 'look-back') throw conflict('team.problem.lookBackAlwaysBars')
  if (impairment.disclosed) throw conflict('team.problem.disclosedAlready')
  if (input.disclosedOn > tx.today) throw invalidField('disclosedOn', 'audit.problem.notYet')
  const disclosed = await saveDisclosure(tx, row, impairment, version, input)
  engagements.tell(tx, row, 'impairment-disclosed', {after: {auditor: tx.actor.name, day: input.disclosedOn}})
  return disclosed
}

async function saveDisclosure(
  tx: Tx,
  {id: engagementId, unitId}: {id: string; unitId: string},
  {officialId, kind, reference, what, row}: Impairment,
  version: number,
  input: Omit<Disclosure, 'version'>,
): Promise<string> {
  if (row) {
    assertUnchanged(row, version)
    await impairments.change(tx, row, input, 'disclosed', {unitId})
    return row.id
  }
  const stated = {engagementId, officialId, kind, reference, what, declaredOn: input.disclosedOn}
  return impairments.add(tx, {...stated, ...input}, 'disclosed', {unitId})
}

/** Withdraws the auditor's own declaration or disclosure. What the records show bars him again. */
export const impairmentWithdrawal = impairments.withdrawal({
  parent: (tx, id) => engagementFor(tx, id, 'work', null),
  of: 'engagementId',
  version: 'none',
  async apply(tx, impairment, {reason}: Reasoned, {parent: engagement}) {
    const {unitId} = engagement
    tx.require('declare', 'Impairment', {officialId: impairment.officialId, unitId})
    await impairments.change(tx, impairment, {withdrawnReason: reason}, 'withdrawn', {unitId, reason})
    engagements.tell(tx, engagement, 'impairment-withdrawn', {after: {auditor: tx.actor.name}})
  },
})
