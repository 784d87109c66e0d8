import type {Deps, Tx} from '#core'
import {attachAll, type CleanedUpload} from '#services/files'
import {noteLateEntry} from '#services/from-paper'
import {addComplainant, sealUnclean} from '../complainant/complainant.actions.ts'
import {docketOfLetter} from '../complainant/complainant.store.ts'
import {beginDocket, type NewAccused} from '../docket/docket.actions.ts'
import {docketSubject} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {addBar, concernsOf, giveDuty, isBarred} from '../docket/guard.ts'
import {lockDocket} from '../docket/lock.ts'
import {thai} from '../step/paper.ts'
import {stepContext, writeStep} from '../step/step-write.ts'
import {bodies, type EntryInput} from './complaint.ts'
import {letterHashOf, textsOf, writerOf} from './letter.ts'
import {handOver} from './taken-over.ts'

type Entered = {
  unitId: string
  input: EntryInput
  accused: readonly NewAccused[]
  files: readonly CleanedUpload[]
}

/**
 * Creates a docket for a complaint, or adds the complainant to an open docket with identical text that the user can
 * edit.
 * @returns the docket's ID (null if the user is barred from it), and whether the complaint was a repeat
 */
export async function enterComplaint(tx: Tx, deps: Deps, entered: Entered) {
  const {unitId, input, accused, files} = entered
  tx.require('enter', docketSubject, {unitId})
  const ids = accused.map(({officialId}) => officialId).sort()
  const letterHash = letterHashOf(deps.keys, input, input.channel, input.letter, ids)
  const earlier = await docketOfLetter(tx.db, letterHash, tx.ability)
  const dossier = earlier ? await lockDocket(tx, earlier) : await begin(tx, deps, entered)
  const {docket} = dossier
  const {wantsSecrecy, named} = input
  const sending = {identity: writerOf(input), wantsSecrecy, namesGovernor: named.includes('governor'), letterHash}
  const open = await sealUnclean(tx, deps.keys, await addComplainant(tx, deps.keys, docket, sending), files)
  await attachAll(tx, open, {subject: docketSubject, subjectId: docket.id, unitId, sealWith: deps.keys})
  return {id: earlier ?? ((await takeCharge(tx, dossier)) ? docket.id : null), isRepeated: earlier !== null}
}

async function begin(tx: Tx, deps: Deps, {unitId, input, accused}: Entered): Promise<Dossier> {
  const {channel, receivedOn, letter, centreOn, handedBy, related, named} = input
  const isNamedBody = channel === 'damrongtham' || bodies.includes(channel)
  const sender = input.sender ?? (isNamedBody ? thai(`docket.channel.${channel}`) : null)
  const anonymous = Number(input.signed === 'no' && !bodies.includes(channel))
  const entry = {...textsOf(input), unitId, channel, sender, letter, receivedOn, anonymous}
  let dossier = await beginDocket(tx, entry, {accused, named})
  await noteLateEntry(tx, deps, 'docket-received', {subjectId: dossier.docket.id, unitId}, receivedOn)
  if (centreOn && handedBy) {
    const record = handOver(dossier.docket, {centreOn, handedBy, takenBy: tx.actor.name})
    dossier = (await writeStep(tx, stepContext(tx, deps, dossier), record)).dossier
  }
  if (related === null) return dossier
  const summary = [{label: 'intake.field.related', value: related}]
  return (await writeStep(tx, stepContext(tx, deps, dossier), {kind: 'note', details: {}, said: summary})).dossier
}

/**
 * Assigns the user who entered a complaint as its case officer, or bars that user if the complaint concerns them.
 * Returns whether the user was assigned.
 */
async function takeCharge(tx: Tx, dossier: Dossier): Promise<boolean> {
  const {accountId, officialId, name} = tx.actor
  const self = {accountId, officialId, name}
  const [why] = await concernsOf(tx, dossier, [self])
  if (!why) await giveDuty(tx, dossier, self, 'officer')
  else if (!isBarred(dossier, self)) await addBar(tx, dossier.docket, self, why)
  return !why
}
