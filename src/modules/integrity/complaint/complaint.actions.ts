import type {z} from 'zod'
import type {Deps, Work} from '#core'
import {attachAll, type CleanedUpload} from '#services/files'
import {addComplainant, sealUnclean} from '../complainant/complainant.actions.ts'
import {docketOfLetter} from '../complainant/complainant.store.ts'
import {beginDocket, type NewAccused} from '../docket/docket.actions.ts'
import {docketSubject} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {addBar, concernsOf, giveDuty, isBarred} from '../docket/guard.ts'
import {lockDocket} from '../docket/held.ts'
import {thai} from '../step/paper.ts'
import {atWork, writeStep} from '../step/step-write.ts'
import {bodies, type entryInput} from './complaint.ts'
import {letterHashOf, textsOf, writerOf} from './letter.ts'
import {handOver} from './taken-over.ts'

type Entered = {
  unitId: string
  given: z.output<typeof entryInput>
  accused: readonly NewAccused[]
  files: readonly CleanedUpload[]
}

/**
 * Begins a docket, or adds to the one with the same letter that he keeps already.
 * @returns its id; null when it is closed to him
 */
export async function enterComplaint(work: Work, deps: Deps, entered: Entered) {
  const {unitId, given, accused, files} = entered
  work.require('enter', docketSubject, {unitId})
  const ids = accused.map(({officialId}) => officialId).sort()
  const letterHash = letterHashOf(deps.keys, given, given.channel, given.letter, ids)
  const earlier = await docketOfLetter(work.db, letterHash, work.ability)
  const dossier = earlier ? await lockDocket(work, earlier) : await begin(work, deps, entered)
  const {docket} = dossier
  const {wantsSecrecy, named} = given
  const sending = {identity: writerOf(given), wantsSecrecy, namesGovernor: named.includes('governor'), letterHash}
  const open = await sealUnclean(work, deps.keys, await addComplainant(work, deps.keys, docket, sending), files)
  await attachAll(work, open, {subject: docketSubject, subjectId: docket.id, unitId, sealWith: deps.keys})
  return {id: earlier ?? ((await takeCharge(work, dossier)) ? docket.id : null), isRepeated: earlier !== null}
}

async function begin(work: Work, deps: Deps, {unitId, given, accused}: Entered): Promise<Dossier> {
  const {channel, receivedOn, letter, centreOn, handedBy, related, named} = given
  const isNamedBody = channel === 'damrongtham' || bodies.includes(channel)
  const sender = given.sender ?? (isNamedBody ? thai(`docket.channel.${channel}`) : null)
  const anonymous = Number(given.signed === 'no' && !bodies.includes(channel))
  const entry = {...textsOf(given), unitId, channel, sender, letter, receivedOn, anonymous}
  let dossier = await beginDocket(work, entry, {accused, named})
  if (centreOn && handedBy) {
    const record = handOver(dossier.docket, {centreOn, handedBy, takenBy: work.actor.name})
    dossier = (await writeStep(work, atWork(work, deps, dossier), record)).dossier
  }
  if (related === null) return dossier
  const said = [{label: 'intake.field.related', value: related}]
  return (await writeStep(work, atWork(work, deps, dossier), {kind: 'note', details: {}, said})).dossier
}

/** Whoever enters a complaint works on it, unless it concerns him. */
async function takeCharge(work: Work, dossier: Dossier): Promise<boolean> {
  const {accountId, officialId, name} = work.actor
  const self = {accountId, officialId, name}
  const [why] = await concernsOf(work, dossier, [self])
  if (!why) await giveDuty(work, dossier, self, 'officer')
  else if (!isBarred(dossier, self)) await addBar(work, dossier.docket, self, why)
  return !why
}
