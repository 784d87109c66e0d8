// All that passes between a docket and the Damrongtham centre.

import type {Deps, Reader, Tx} from '#core'
import {readJson} from '#lib'
import {attachAll, type CleanedUpload, cleanUploads, filesOfRecords} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {addComplainant, sealUnclean} from '../complainant/complainant.actions.ts'
import {complainantByReceipt, complainants, complainantsOf} from '../complainant/complainant.store.ts'
import {type Identity, identityOf, withoutWriter} from '../complainant/complainant.ts'
import {letterHashOf} from '../complaint/letter.ts'
import {handOver} from '../complaint/taken-over.ts'
import type {Details} from '../docket/details.ts'
import {beginDocket} from '../docket/docket.actions.ts'
import {type Category, type Desk, docketSubject, stepSubject} from '../docket/docket.ts'
import {addBar, guard, stops} from '../docket/guard.ts'
import {lockDocket} from '../docket/lock.ts'
import type {Somebody} from '../docket/tables.ts'
import {complaintFacts} from '../rule-subject/facts.ts'
import {thai} from '../step/paper.ts'
import {type NewStep, stepContext, writeStep} from '../step/step-write.ts'
import {stepsForCentre} from './centre.store.ts'

/** One matter of the centre. `added`: what its petitioner sent later. `noted`: what the centre wrote down. */
export type Handed = {
  title: string
  what: string
  whenWhere: string | null
  added: string[]
  noted: string[]
  identity: Identity | null
  wantsSecrecy: boolean
  receiptHash: string
  /** One at a time, since there may be many. */
  files: AsyncIterable<Upload>
  sealedFiles: AsyncIterable<Upload>
}

export type Handing = {
  unitId: string
  /** The centre's number, and the day on which it received the matter. */
  number: string
  centreOn: Day
  handedOn: Day
  /** When the petitioner was first told. */
  toldOn: Day | null
  category: Category
  against: string
  named: readonly Desk[]
  /** Those to whom the centre had closed it. */
  barred: readonly Somebody[]
  /** The matter, and those that were joined to it. */
  matters: [Handed, ...Handed[]]
}

const pen = '.'.repeat(40)

/**
 * Makes a docket of what the centre hands over. Whoever hands it over gets no duty in it.
 * @returns its id, and for each matter that of its complainant
 */
export async function takeFromCentre(tx: Tx, deps: Deps, handing: Handing) {
  const {unitId, number, centreOn, handedOn, toldOn, category, named, matters} = handing
  const [first] = matters
  const without = (text: string) => matters.reduce((left, {identity}) => withoutWriter(left, identity), text)
  const texts = {
    title: without(first.title).slice(0, 255).trim(),
    against: without(handing.against),
    what: without(first.what),
    whenWhere: first.whenWhere && without(first.whenWhere),
  }
  const arrival = {channel: 'damrongtham', sender: thai('docket.channel.damrongtham'), letter: number} as const
  const receivedOn = centreOn > handedOn ? centreOn : handedOn
  const anonymous = Number(matters.every(({identity}) => identity === null))
  const entry = {kind: 'complaint' as const, unitId, category, receivedOn, anonymous, ...arrival, ...texts}
  const {docket, bars} = await beginDocket(tx, entry, {named})
  const others = handing.barred.filter((person) => !bars.some((bar) => stops(bar, person)))
  for (const person of others) await addBar(tx, docket, person, 'named')
  if (others.length > 0) await guard(tx, docket.id)
  const write = async (step: NewStep) => writeStep(tx, stepContext(tx, deps, await lockDocket(tx, docket.id)), step)
  await write(handOver(docket, {centreOn, toldOn, handedBy: tx.actor.name, takenBy: pen}))
  const letterHash = letterHashOf(deps.keys, {...texts, named: [...named], evidence: null, witnesses: null}, number)
  const complainantIds: string[] = []
  for (const matter of matters) {
    const {identity, wantsSecrecy, receiptHash} = matter
    await freeCode(tx, unitId, receiptHash)
    const sending = {identity, wantsSecrecy, receiptHash, letterHash, namesGovernor: named.includes('governor')}
    const id = await addComplainant(tx, deps.keys, docket, sending)
    complainantIds.push(id)
    const again = matter.what === first.what ? [] : [`${matter.title}\n${matter.what}`]
    for (const text of [...again, ...matter.added]) await write({kind: 'added', details: {}, words: without(text)})
    // what was told to all stands in each of the joined matters
    for (const text of matter.noted.filter((each) => matter === first || !first.noted.includes(each)))
      await write({kind: 'note', details: {}, words: without(text)})
    await takeFiles(tx, deps, {docketId: docket.id, unitId, complainantId: id}, matter.files)
    for await (const file of matter.sealedFiles) await sealUnclean(tx, deps.keys, id, [{...file, isClean: false}])
  }
  return {docketId: docket.id, complainantIds}
}

/** A matter that comes for the second time takes its code along from the earlier docket. */
async function freeCode(tx: Tx, unitId: string, receiptHash: string): Promise<void> {
  const earlier = await complainantByReceipt(tx.db, receiptHash)
  if (earlier) await complainants.change(tx, earlier, {receiptHash: null}, 'receipt-replaced', {unitId})
}

type Place = {docketId: string; unitId: string; complainantId: string}

async function takeFiles(tx: Tx, {keys}: Deps, place: Place, files: Handed['files']): Promise<void> {
  const {docketId, unitId, complainantId} = place
  let count = 0
  for await (const upload of files) {
    const [file] = (await cleanUploads([upload])) as [CleanedUpload]
    count += 1
    const open = await sealUnclean(tx, keys, complainantId, [{...file, name: file.name.replace('1', `${count}`)}])
    await attachAll(tx, open, {subject: docketSubject, subjectId: docketId, unitId, sealWith: keys})
  }
}

/** Of those of these dockets that have news: when the complainant was first told, and whether it goes to the centre. */
export async function newsForCentre({db}: {db: Reader}, docketIds: string[]) {
  const byDocket = Map.groupBy(await stepsForCentre(db, docketIds), ({docketId}) => docketId)
  return [...byDocket].map(([docketId, all]) => {
    const done = all.filter(({state}) => state === 'done')
    const sent = done.find(
      ({kind, details}) => kind === 'sent-on' && readJson<Details['sent-on']>(details).route === 'service',
    )
    return {docketId, toldOn: done.find(({kind}) => kind === 'told')?.onDay ?? null, isSent: sent !== undefined}
  })
}

/**
 * What of a docket goes to the centre: the complainant's own account and open files, and the words of the memorandum.
 * Never whom it accuses, its evidence, its witnesses, its other steps or what is sealed beside the complainant.
 * `barred`: the accounts that may not learn of it.
 */
export async function partForCentre(tx: Tx, {keys}: Deps, docketId: string) {
  const dossier = await lockDocket(tx, docketId)
  const {docket, steps, bars} = dossier
  const {receivedOn, acknowledgedOn, progressToldOn} = complaintFacts(dossier)
  const added = steps.filter(({kind}) => kind === 'added')
  const ofAdded = added.map(({id}) => id)
  const files = [
    ...(await filesOfRecords(tx.db, docketSubject, [docketId])),
    ...(await filesOfRecords(tx.db, stepSubject, ofAdded)),
  ]
  return {
    unitId: docket.unitId,
    receivedOn,
    toldOn: [acknowledgedOn, progressToldOn].filter((day) => day !== null).sort()[0] ?? null,
    title: docket.title,
    what: [docket.what, docket.whenWhere, ...added.map(({words: text}) => text)].filter(Boolean).join('\n\n'),
    sentOn: steps.findLast(({kind}) => kind === 'sent-on')?.onDay ?? tx.today,
    memorandum: steps.findLast(({kind}) => kind === 'sent-on')?.words ?? null,
    files,
    barred: bars.flatMap(({accountId, liftedReason}) => (liftedReason === null && accountId) || []),
    complainants: (await complainantsOf(tx.db, docketId)).map((row) => ({
      id: row.id,
      identity: identityOf(keys, row),
      wantsSecrecy: row.wantsSecrecy === 1,
      receiptHash: row.receiptHash,
    })),
  }
}
