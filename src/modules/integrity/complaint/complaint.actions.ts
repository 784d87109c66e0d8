import type {Deps, Tx} from '#core'
import {attachUploads, type CleanedUpload} from '#services/files'
import {logBackdatedActionForAuditors} from '#services/late-entries'
import {addComplainant, quarantineComplainantUploads} from '../complainant/complainant.actions.ts'
import {findDocketIdByComplaintHash} from '../complainant/complainant.store.ts'
import {createDocket, type NewAccused} from '../docket/docket.actions.ts'
import {docketSubject} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {
  addDocketAccessBar,
  assignPersonToDocket,
  isBarredFromDocket,
  loadDocketExclusionReasons,
} from '../docket/guard.ts'
import {lockDocket} from '../docket/lock.ts'
import {thai} from '../step/paper.ts'
import {buildStepContext, writeStep} from '../step/step-write.ts'
import {type ComplaintEntryInput, complaintChannelsFromAuthorities} from './complaint.ts'
import {buildRedactedDocketTextColumns, hashComplaint, readComplainantIdentity} from './letter.ts'
import {buildHandoverStep} from './taken-over.ts'

type NewComplaint = {
  unitId: string
  input: ComplaintEntryInput
  accused: readonly NewAccused[]
  files: readonly CleanedUpload[]
}

/**
 * Creates a docket for a complaint, or adds the complainant to an open docket with identical text that the user can
 * edit.
 * @returns the docket's ID (null if the user is barred from it), and whether the complaint was a repeat
 */
export async function enterComplaint(tx: Tx, deps: Deps, entered: NewComplaint) {
  const {unitId, input, accused, files} = entered
  tx.require('enter', docketSubject, {unitId})
  const ids = accused.map(({officialId}) => officialId).sort()
  const letterHash = hashComplaint(deps.keys, input, input.channel, input.letter, ids)
  const earlier = await findDocketIdByComplaintHash(tx.db, letterHash, {ability: tx.ability})
  const dossier = earlier ? await lockDocket(tx, earlier) : await createComplaintDocket(tx, deps, entered)
  const {docket} = dossier
  const {wantsSecrecy, named} = input
  const sending = {
    identity: readComplainantIdentity(input),
    wantsSecrecy,
    namesGovernor: named.includes('governor'),
    letterHash,
  }
  const open = await quarantineComplainantUploads(
    tx,
    deps.keys,
    await addComplainant(tx, deps.keys, docket, sending),
    files,
  )
  await attachUploads(tx, open, {subject: docketSubject, subjectId: docket.id, unitId, sealWith: deps.keys})
  return {id: earlier ?? ((await assignEnteringUser(tx, dossier)) ? docket.id : null), isRepeated: earlier !== null}
}

async function createComplaintDocket(tx: Tx, deps: Deps, {unitId, input, accused}: NewComplaint): Promise<Dossier> {
  const {channel, receivedOn, letter, centreOn, handedBy, related, named} = input
  const isNamedBody = channel === 'damrongtham' || complaintChannelsFromAuthorities.includes(channel)
  const sender = input.sender ?? (isNamedBody ? thai(`docket.channel.${channel}`) : null)
  const anonymous = Number(input.signed === 'no' && !complaintChannelsFromAuthorities.includes(channel))
  const entry = {...buildRedactedDocketTextColumns(input), unitId, channel, sender, letter, receivedOn, anonymous}
  let dossier = await createDocket(tx, entry, {accused, named})
  await logBackdatedActionForAuditors(tx, deps, 'docket-received', {subjectId: dossier.docket.id, unitId}, receivedOn)
  if (centreOn && handedBy) {
    const record = buildHandoverStep(dossier.docket, {centreOn, handedBy, takenBy: tx.actor.name})
    dossier = (await writeStep(tx, buildStepContext(tx, deps, dossier), record)).dossier
  }
  if (related === null) return dossier
  const summary = [{label: 'intake.field.related', value: related}]
  return (await writeStep(tx, buildStepContext(tx, deps, dossier), {kind: 'note', details: {}, said: summary})).dossier
}

/**
 * Assigns the user who entered a complaint as its case officer, or bars that user if the complaint concerns them.
 * Returns whether the user was assigned.
 */
async function assignEnteringUser(tx: Tx, dossier: Dossier): Promise<boolean> {
  const {accountId, officialId, name} = tx.actor
  const self = {accountId, officialId, name}
  const [why] = await loadDocketExclusionReasons(tx, dossier, [self])
  if (!why) await assignPersonToDocket(tx, dossier, self, 'officer')
  else if (!isBarredFromDocket(dossier, self)) await addDocketAccessBar(tx, dossier.docket, self, why)
  return !why
}
