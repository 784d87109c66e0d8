// Updates the centre's matters when an HR docket records that the complainant was notified, or that the complaint
// belongs to the centre.

import {canSome, type Deps, type Tx} from '#core'
import {extractDocketForCentre, listDocketUpdatesForCentre} from '#modules/integrity'
import {findAccountActor} from '#services/accounts'
import {attachUploads, readFilesAsUploads} from '#services/files'
import type {Day} from '#thai'
import {barMentionedPeople, barPeopleFromMatter} from '../concern/concern.actions.ts'
import {buildPersonAccessBar} from '../concern/concern.ts'
import {addMatterNote, buildMatterSearchText, createMatter} from '../matter/matter.actions.ts'
import {loadPetitioner, matters, petitioners} from '../matter/matter.store.ts'
import {matterSubject, type ReplyChannel} from '../matter/matter.ts'
import {encryptPetitionerIdentity} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {translateToThai} from '../notification/notification.ts'
import {updateMatterTimelines} from '../report/timeline.store.ts'
import {handovers, listDocketHandovers} from './handover.store.ts'
import type {HandoverTable} from './handover.ts'

export async function syncMattersFromDockets(tx: Tx, deps: Deps, docketIds: string[]): Promise<void> {
  for (const {docketId, toldOn, isSent} of await listDocketUpdatesForCentre(tx, docketIds)) {
    const docketHandovers = await listDocketHandovers(tx.db, docketId)
    if (docketHandovers.some(({cameOn}) => cameOn !== null)) continue
    for (const handover of docketHandovers) await syncNotificationDate(tx, handover, toldOn)
    if (isSent) await transferDocketToCentre(tx, deps, docketId, docketHandovers)
  }
  await tx.flush()
}

async function syncNotificationDate(tx: Tx, handover: HandoverTable, byDocket: Day | null): Promise<void> {
  const matter = await matters.locked(tx, handover.matterId, null)
  const toldOn = handover.toldOn ?? byDocket
  if (matter.toldOn !== toldOn) await matters.change(tx, matter, {toldOn}, 'told')
}

type DocketExtract = Awaited<ReturnType<typeof extractDocketForCentre>>
type Complainant = DocketExtract['complainants'][number]

const anonymousComplainant = {id: null, identity: null, wantsSecrecy: false, receiptHash: null}

/**
 * Transfers a docket to the centre as one matter per complainant, with the later matters joined to the first. A matter
 * that the centre had handed over keeps its number.
 */
async function transferDocketToCentre(
  tx: Tx,
  deps: Deps,
  docketId: string,
  docketHandovers: HandoverTable[],
): Promise<void> {
  const part = await extractDocketForCentre(tx, deps, docketId)
  const readers = await filterMatterReaders(tx, deps, part.barred)
  const isWithheld = readers.length > 0
  // The people barred from the new matter are listed under a placeholder instead of their names. Real names would tell
  // the centre's staff who is accused in the HR docket.
  const bars = readers.map((accountId) =>
    buildPersonAccessBar({accountId, officialId: null, name: translateToThai('concern.fromDocket')}, 'docket'),
  )
  const {title, what} = isWithheld
    ? {title: translateToThai('handover.came.title'), what: translateToThai('handover.came.withheld')}
    : part
  let first: MatterTable | undefined
  for (const complainant of part.complainants.length > 0 ? part.complainants : [anonymousComplainant]) {
    const handover = docketHandovers.find(({complainantId}) => complainantId === complainant.id)
    const matter = handover
      ? await matters.locked(tx, handover.matterId, null)
      : await createMatterFromDocket(tx, deps, part, title)
    // If the complainant asked HR for confidentiality, do not pass their identity to the Damrongtham complaints centre.
    // The exception is a complaint that HR received from the centre in the first place.
    const identity = complainant.wantsSecrecy && !handover ? null : complainant.identity
    const sender = await copyComplainantToPetitioner(tx, deps, matter, {identity, receiptHash: complainant.receiptHash})
    const state = first ? ({state: 'joined', joinedToId: first.id} as const) : ({state: 'new'} as const)
    const changes = {title, what, searchText: buildMatterSearchText({title, what}), ...sender, ...state}
    await matters.change(tx, matter, changes, 'came-from-hr', {after: {cameOn: part.sentOn}})
    await updateMatterTimelines(tx, [matter.id], part.sentOn)
    await barPeopleFromMatter(tx, matter, bars)
    await barMentionedPeople(tx, matter, `${title}\n${what}`)
    if (handover) await handovers.update(tx, handover, {cameOn: part.sentOn})
    else await handovers.insert(tx, {matterId: matter.id, docketId, cameOn: part.sentOn})
    first ??= matter
  }
  if (!first || isWithheld) return
  const text = [translateToThai('handover.came.note'), part.memorandum].filter(Boolean).join('\n')
  await addMatterNote(tx, deps, first, {kind: 'note', onDay: part.sentOn, words: text})
  const owner = {subject: matterSubject, subjectId: first.id, unitId: first.unitId, sealWith: deps.keys}
  for await (const file of readFilesAsUploads({db: tx.db, keys: deps.keys}, part.files))
    await attachUploads(tx, [file], owner)
}

async function createMatterFromDocket(tx: Tx, deps: Deps, part: DocketExtract, title: string): Promise<MatterTable> {
  const {unitId} = part
  const earlier = {firstReceivedOn: part.receivedOn, firstToldOn: part.toldOn}
  const arrival = {
    unitId,
    receivedOn: part.sentOn,
    channel: translateToThai('handover.came.channel'),
    nature: 'complaint',
  } as const
  const unknown = {petitionerKind: 'unnamed', replyWay: 'none', mayShare: 0, urgent: 0} as const
  return (await createMatter(tx, deps, {...arrival, ...earlier, ...unknown, title, what: title})).matter
}

/**
 * Copies a complainant's identity and receipt hash to the matter's petitioner, so that the receipt code keeps working.
 * @returns the matter's petitioner type and reply channel
 */
async function copyComplainantToPetitioner(
  tx: Tx,
  {keys}: Deps,
  {id}: MatterTable,
  {identity, receiptHash}: Pick<Complainant, 'identity' | 'receiptHash'>,
) {
  const known = identity && {
    name: identity.name,
    address: identity.address,
    phone: identity.phone,
    email: identity.email,
  }
  const changes = {...(known && encryptPetitionerIdentity(keys, id, known)), ...(receiptHash && {receiptHash})}
  if (known || receiptHash) await petitioners.update(tx, await loadPetitioner(tx.db, id), changes)
  const replyChannel: ReplyChannel = known?.phone ? 'phone' : known?.address ? 'letter' : receiptHash ? 'page' : 'none'
  return {petitionerKind: known ? ('secret' as const) : ('unnamed' as const), replyWay: replyChannel}
}

/** Filters these account IDs to the accounts that have permission to read matters. */
async function filterMatterReaders({db, today}: Tx, deps: Deps, accountIds: string[]): Promise<string[]> {
  const readers: string[] = []
  for (const accountId of accountIds) {
    const actor = await findAccountActor(db, accountId, today)
    if (actor && canSome(await deps.abilityOf(actor, db), 'read', matterSubject)) readers.push(accountId)
  }
  return readers
}
