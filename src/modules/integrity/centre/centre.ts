// The exchange of data between dockets and the Damrongtham centre.

import type {Deps, Reader, Tx} from '#core'
import {readJson} from '#lib'
import {attachUploads, type CleanedUpload, filesOfRecords, stripUploadMetadata} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {addComplainant, quarantineComplainantUploads} from '../complainant/complainant.actions.ts'
import {complainants, findComplainantByReceiptHash, listComplainants} from '../complainant/complainant.store.ts'
import {type ComplainantIdentity, decryptComplainantIdentity, redactComplainant} from '../complainant/complainant.ts'
import {hashComplaint} from '../complaint/letter.ts'
import {buildHandoverStep} from '../complaint/taken-over.ts'
import type {DocketStepDetails} from '../docket/details.ts'
import {createDocket} from '../docket/docket.actions.ts'
import {type CaseManagerRole, type ComplaintCategory, docketStepSubject, docketSubject} from '../docket/docket.ts'
import {addDocketAccessBar, isBlockedByDocketAccessBar, refreshDocketAccess} from '../docket/guard.ts'
import {lockDocket} from '../docket/lock.ts'
import type {PersonReference} from '../docket/tables.ts'
import {buildComplaintFacts} from '../rule-subject/facts.ts'
import {thai} from '../step/paper.ts'
import {buildStepContext, type NewStep, writeStep} from '../step/step-write.ts'
import {listStepsVisibleToDamrongtham} from './centre.store.ts'

/**
 * The content of one matter that the centre hands over. `added` holds the petitioner's later messages, and `noted` the
 * centre's notes.
 */
export type HandedOverMatter = {
  title: string
  what: string
  whenWhere: string | null
  added: string[]
  noted: string[]
  identity: ComplainantIdentity | null
  wantsSecrecy: boolean
  receiptHash: string
  /** The matter's files, streamed one at a time because there may be many. */
  files: AsyncIterable<Upload>
  sealedFiles: AsyncIterable<Upload>
}

export type CentreHandover = {
  unitId: string
  /**
   * The matter's reference number at the Damrongtham complaint centre. `centreOn` is the date on which the centre
   * received the matter.
   */
  number: string
  centreOn: Day
  handedOn: Day
  /** The date on which the centre first notified the petitioner. */
  toldOn: Day | null
  category: ComplaintCategory
  against: string
  named: readonly CaseManagerRole[]
  /** The people whom the centre had barred from the matter. */
  barred: readonly PersonReference[]
  /** The matter, and those that were joined to it. */
  matters: [HandedOverMatter, ...HandedOverMatter[]]
}

const dottedLine = '.'.repeat(40)

/**
 * Creates a disciplinary docket from complaints (matters) that the Damrongtham centre hands over to HR. The user who
 * hands them over is not assigned to the docket.
 * @returns the docket's ID, and the complainant ID for each matter
 */
export async function createDocketFromHandover(tx: Tx, deps: Deps, handover: CentreHandover) {
  const {unitId, number, centreOn, handedOn, toldOn, category, named, matters} = handover
  const [first] = matters
  const without = (text: string) =>
    matters.reduce((left, {identity}) => redactComplainant(left, identity, handover.against), text)
  const texts = {
    title: without(first.title).slice(0, 255).trim(),
    against: without(handover.against),
    what: without(first.what),
    whenWhere: first.whenWhere && without(first.whenWhere),
  }
  const arrival = {channel: 'damrongtham', sender: thai('docket.channel.damrongtham'), letter: number} as const
  const receivedOn = centreOn > handedOn ? centreOn : handedOn
  const anonymous = Number(matters.every(({identity}) => identity === null))
  const entry = {kind: 'complaint' as const, unitId, category, receivedOn, anonymous, ...arrival, ...texts}
  const {docket, bars} = await createDocket(tx, entry, {named})
  const others = handover.barred.filter((person) => !bars.some((bar) => isBlockedByDocketAccessBar(bar, person)))
  for (const person of others) await addDocketAccessBar(tx, docket, person, 'named')
  if (others.length > 0) await refreshDocketAccess(tx, docket.id)
  const write = async (step: NewStep) =>
    writeStep(tx, buildStepContext(tx, deps, await lockDocket(tx, docket.id)), step)
  await write(buildHandoverStep(docket, {centreOn, toldOn, handedBy: tx.actor.name, takenBy: dottedLine}))
  const letterHash = hashComplaint(deps.keys, {...texts, named: [...named], evidence: null, witnesses: null}, number)
  const complainantIds: string[] = []
  for (const matter of matters) {
    const {identity, wantsSecrecy, receiptHash} = matter
    await releaseReceiptCode(tx, unitId, receiptHash)
    const sending = {identity, wantsSecrecy, receiptHash, letterHash, namesGovernor: named.includes('governor')}
    const id = await addComplainant(tx, deps.keys, docket, sending)
    complainantIds.push(id)
    const again = matter.what === first.what ? [] : [`${matter.title}\n${matter.what}`]
    for (const text of [...again, ...matter.added]) await write({kind: 'added', details: {}, words: without(text)})
    // Skip notes that were already copied from the first matter. They repeat because a notification sent to all
    // petitioners is stored in each of the joined matters.
    for (const text of matter.noted.filter((each) => matter === first || !first.noted.includes(each)))
      await write({kind: 'note', details: {}, words: without(text)})
    await importHandoverFiles(tx, deps, {docketId: docket.id, unitId, complainantId: id}, matter.files)
    for await (const file of matter.sealedFiles)
      await quarantineComplainantUploads(tx, deps.keys, id, [{...file, isClean: false}])
  }
  return {docketId: docket.id, complainantIds}
}

/**
 * Detaches a petitioner's receipt code from an earlier docket. If the centre hands the same matter to HR a second time,
 * the new docket can then use the same code.
 */
async function releaseReceiptCode(tx: Tx, unitId: string, receiptHash: string): Promise<void> {
  const earlier = await findComplainantByReceiptHash(tx.db, receiptHash)
  if (earlier) await complainants.change(tx, earlier, {receiptHash: null}, 'receipt-replaced', {unitId})
}

type FileTarget = {docketId: string; unitId: string; complainantId: string}

async function importHandoverFiles(
  tx: Tx,
  {keys}: Deps,
  place: FileTarget,
  files: HandedOverMatter['files'],
): Promise<void> {
  const {docketId, unitId, complainantId} = place
  let count = 0
  for await (const upload of files) {
    const [file] = (await stripUploadMetadata([upload])) as [CleanedUpload]
    count += 1
    const open = await quarantineComplainantUploads(tx, keys, complainantId, [
      {...file, name: file.name.replace('1', `${count}`)},
    ])
    await attachUploads(tx, open, {subject: docketSubject, subjectId: docketId, unitId, sealWith: keys})
  }
}

/**
 * Returns, for each docket with relevant steps, when the complainant was first notified and whether the docket was
 * referred to the centre.
 */
export async function listDocketUpdatesForCentre({db}: {db: Reader}, docketIds: string[]) {
  const byDocket = Map.groupBy(await listStepsVisibleToDamrongtham(db, docketIds), ({docketId}) => docketId)
  return [...byDocket].map(([docketId, all]) => {
    const done = all.filter(({state}) => state === 'done')
    const sent = done.find(
      ({kind, details}) => kind === 'sent-on' && readJson<DocketStepDetails['sent-on']>(details).route === 'service',
    )
    return {docketId, toldOn: done.find(({kind}) => kind === 'told')?.onDay ?? null, isSent: sent !== undefined}
  })
}

/**
 * Extracts what the centre receives from a docket: the complainant's own text and unsealed files, and the memorandum's
 * text. It never includes the accused, evidence, witnesses, other steps or sealed files. `barred` lists the accounts
 * that must not learn of the complaint.
 */
export async function extractDocketForCentre(tx: Tx, {keys}: Deps, docketId: string) {
  const dossier = await lockDocket(tx, docketId)
  const {docket, steps, bars} = dossier
  const {receivedOn, acknowledgedOn, progressToldOn} = buildComplaintFacts(dossier)
  const added = steps.filter(({kind}) => kind === 'added')
  const ofAdded = added.map(({id}) => id)
  const files = [
    ...(await filesOfRecords(tx.db, docketSubject, [docketId])),
    ...(await filesOfRecords(tx.db, docketStepSubject, ofAdded)),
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
    complainants: (await listComplainants(tx.db, docketId)).map((row) => ({
      id: row.id,
      identity: decryptComplainantIdentity(keys, row),
      wantsSecrecy: row.wantsSecrecy === 1,
      receiptHash: row.receiptHash,
    })),
  }
}
