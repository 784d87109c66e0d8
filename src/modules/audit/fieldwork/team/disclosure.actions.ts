// The chief auditor drafts the disclosure of an impairment, signs it, and then records the signed memorandum.
import {assertVersionUnchanged, type Deps, type Tx} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {archiveSignedDocument, type SignedOriginalScanInput} from '#services/documents'
import {lockOpenEngagement} from '../engagement/engagement.actions.ts'
import {engagements} from '../engagement/engagement.store.ts'
import {disclosureMemo} from './disclosure.paper.ts'
import {impairments, listImpairments} from './impairment.store.ts'
import {impairmentKey} from './impairment.ts'
import type {ImpairmentDisclosureInput} from './team.fields.ts'

type Draft = Pick<ImpairmentDisclosureInput, 'safeguard' | 'version'>

/**
 * Loads an impairment of the current user's independence that has not yet been disclosed to the governor.
 * @throws Refusal not-found, forbidden; conflict if it is already disclosed, or if the user recently worked at the
 * audited agency, which bars the user even after disclosure
 */
async function loadUndisclosed(tx: Tx, engagementId: string, key: string) {
  const engagement = await lockOpenEngagement(tx, engagementId, 'lead', null)
  const officialId = tx.actor.officialId ?? ''
  tx.require('disclose', 'Impairment', {officialId, unitId: engagement.unitId})
  const own = await listImpairments(tx.db, engagement, [officialId], tx.today)
  const impairment = own.find((each) => impairmentKey(each) === key)
  if (!impairment) throw notFound()
  if (impairment.kind === 'look-back') throw conflict('team.problem.lookBackAlwaysBars')
  if (impairment.disclosed) throw conflict('team.problem.disclosedAlready')
  return {engagement, impairment}
}

/**
 * Saves the draft or signed disclosure of an impairment (a threat to an auditor's objectivity). If Mukda inferred the
 * impairment from other records, it is not stored yet and is inserted here.
 */
async function saveDisclosure(
  tx: Tx,
  {engagement, impairment}: Awaited<ReturnType<typeof loadUndisclosed>>,
  {version, ...input}: Draft & Partial<ImpairmentDisclosureInput>,
  event: 'disclosure-drafted' | 'disclosed',
): Promise<string> {
  const {id: engagementId, unitId} = engagement
  const {officialId, kind, reference, what, row} = impairment
  if (row) {
    assertVersionUnchanged(row, version)
    await impairments.change(tx, row, input, event, {unitId})
    return row.id
  }
  const stated = {engagementId, officialId, kind, reference, what, declaredOn: input.disclosedOn ?? tx.today}
  return impairments.add(tx, {...stated, ...input}, event, {unitId})
}

/**
 * Saves a draft disclosure of an impairment, with the planned measure to protect objectivity, so that the memorandum to
 * the governor can be printed and signed. The auditor stays barred from the audit until the signed memorandum is
 * recorded.
 * @returns the id of the record from which the memorandum is printed
 */
export async function draftDisclosure(tx: Tx, engagementId: string, key: string, input: Draft): Promise<string> {
  return saveDisclosure(tx, await loadUndisclosed(tx, engagementId, key), input, 'disclosure-drafted')
}

/**
 * Records the signed memorandum and archives it. A draft is not required.
 * @returns the id of the record from which the memorandum is printed
 * @throws Refusal invalid at `disclosedOn`
 */
export async function discloseImpairment(
  tx: Tx,
  deps: Deps,
  {engagementId, key}: {engagementId: string; key: string},
  {signer, scan, signerChanges, ...input}: ImpairmentDisclosureInput & SignedOriginalScanInput,
): Promise<string> {
  const {engagement, impairment} = await loadUndisclosed(tx, engagementId, key)
  if (input.disclosedOn > tx.today) throw invalidField('disclosedOn', 'audit.problem.notYet')
  const subjectId = await saveDisclosure(tx, {engagement, impairment}, input, 'disclosed')
  engagements.tell(tx, engagement, 'impairment-disclosed', {after: {auditor: tx.actor.name, day: input.disclosedOn}})
  const record = {subject: 'Impairment', subjectId, unitId: engagement.unitId}
  const issued = {subjectId, record, on: input.disclosedOn}
  await archiveSignedDocument(tx, deps, disclosureMemo, issued, {signer, scan, signerChanges})
  return subjectId
}
