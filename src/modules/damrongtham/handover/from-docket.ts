// Updates the centre's matters when an HR docket records that the complainant was notified, or that the complaint
// belongs to the centre.

import {canSome, type Deps, type Tx} from '#core'
import {newsForCentre, partForCentre} from '#modules/integrity'
import {actorOfAccount} from '#services/accounts'
import {attachAll, uploadsFrom} from '#services/files'
import type {Day} from '#thai'
import {addBars, barMentioned} from '../concern/concern.actions.ts'
import {barOn} from '../concern/concern.ts'
import {addNote, beginMatter, searchTextOf} from '../matter/matter.actions.ts'
import {matters, petitionerOf, petitioners} from '../matter/matter.store.ts'
import {matterSubject, type ReplyChannel} from '../matter/matter.ts'
import {sealedIdentity} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {recordStandings} from '../report/standing.store.ts'
import {thai} from '../telling/telling.ts'
import {handovers, handoversOf} from './handover.store.ts'
import type {HandoverTable} from './handover.ts'

export async function hearFromDockets(tx: Tx, deps: Deps, docketIds: string[]): Promise<void> {
  for (const {docketId, toldOn, isSent} of await newsForCentre(tx, docketIds)) {
    const ties = await handoversOf(tx.db, docketId)
    if (ties.some(({cameOn}) => cameOn !== null)) continue
    for (const tie of ties) await noteTold(tx, tie, toldOn)
    if (isSent) await takeFromDocket(tx, deps, docketId, ties)
  }
  await tx.flush()
}

async function noteTold(tx: Tx, tie: HandoverTable, byDocket: Day | null): Promise<void> {
  const matter = await matters.locked(tx, tie.matterId, null)
  const toldOn = tie.toldOn ?? byDocket
  if (matter.toldOn !== toldOn) await matters.change(tx, matter, {toldOn}, 'told')
}

type Part = Awaited<ReturnType<typeof partForCentre>>
type Complainant = Part['complainants'][number]

const nobody = {id: null, identity: null, wantsSecrecy: false, receiptHash: null}

/**
 * Transfers a docket to the centre as one matter per complainant, with the later matters joined to the first. A matter
 * that the centre had handed over keeps its number.
 */
async function takeFromDocket(tx: Tx, deps: Deps, docketId: string, ties: HandoverTable[]): Promise<void> {
  const part = await partForCentre(tx, deps, docketId)
  const readers = await readersAmong(tx, deps, part.barred)
  const isWithheld = readers.length > 0
  // The access bars use a placeholder name, so that the centre does not learn whom the docket accuses.
  const bars = readers.map((accountId) =>
    barOn({accountId, officialId: null, name: thai('concern.fromDocket')}, 'docket'),
  )
  const {title, what} = isWithheld ? {title: thai('handover.came.title'), what: thai('handover.came.withheld')} : part
  let first: MatterTable | undefined
  for (const complainant of part.complainants.length > 0 ? part.complainants : [nobody]) {
    const tie = ties.find(({complainantId}) => complainantId === complainant.id)
    const matter = tie ? await matters.locked(tx, tie.matterId, null) : await begin(tx, deps, part, title)
    // A complainant who asked HR for confidentiality stays anonymous to the centre, unless the matter came from the
    // centre.
    const identity = complainant.wantsSecrecy && !tie ? null : complainant.identity
    const sender = await seatPetitioner(tx, deps, matter, {identity, receiptHash: complainant.receiptHash})
    const state = first ? ({state: 'joined', joinedToId: first.id} as const) : ({state: 'new'} as const)
    const changes = {title, what, searchText: searchTextOf({title, what}), ...sender, ...state}
    await matters.change(tx, matter, changes, 'came-from-hr', {after: {cameOn: part.sentOn}})
    await recordStandings(tx, [matter.id], part.sentOn)
    await addBars(tx, matter, bars)
    await barMentioned(tx, matter, `${title}\n${what}`)
    if (tie) await handovers.update(tx, tie, {cameOn: part.sentOn})
    else await handovers.insert(tx, {matterId: matter.id, docketId, cameOn: part.sentOn})
    first ??= matter
  }
  if (!first || isWithheld) return
  const text = [thai('handover.came.note'), part.memorandum].filter(Boolean).join('\n')
  await addNote(tx, deps, first, {kind: 'note', onDay: part.sentOn, words: text})
  const owner = {subject: matterSubject, subjectId: first.id, unitId: first.unitId, sealWith: deps.keys}
  for await (const file of uploadsFrom({db: tx.db, keys: deps.keys}, part.files)) await attachAll(tx, [file], owner)
}

async function begin(tx: Tx, deps: Deps, part: Part, title: string): Promise<MatterTable> {
  const {unitId} = part
  const earlier = {firstReceivedOn: part.receivedOn, firstToldOn: part.toldOn}
  const arrival = {
    unitId,
    receivedOn: part.sentOn,
    channel: thai('handover.came.channel'),
    nature: 'complaint',
  } as const
  const unknown = {petitionerKind: 'unnamed', replyWay: 'none', mayShare: 0, urgent: 0} as const
  return (await beginMatter(tx, deps, {...arrival, ...earlier, ...unknown, title, what: title})).matter
}

/**
 * Copies a complainant's identity and receipt hash to the matter's petitioner, so that the receipt code keeps working.
 * @returns the matter's petitioner type and reply channel
 */
async function seatPetitioner(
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
  const changes = {...(known && sealedIdentity(keys, id, known)), ...(receiptHash && {receiptHash})}
  if (known || receiptHash) await petitioners.update(tx, await petitionerOf(tx.db, id), changes)
  const replyChannel: ReplyChannel = known?.phone ? 'phone' : known?.address ? 'letter' : receiptHash ? 'page' : 'none'
  return {petitionerKind: known ? ('secret' as const) : ('unnamed' as const), replyWay: replyChannel}
}

/** Filters these account IDs to the accounts that have permission to read matters. */
async function readersAmong({db, today}: Tx, deps: Deps, accountIds: string[]): Promise<string[]> {
  const readers: string[] = []
  for (const accountId of accountIds) {
    const actor = await actorOfAccount(db, accountId, today)
    if (actor && canSome(await deps.abilityOf(actor, db), 'read', matterSubject)) readers.push(accountId)
  }
  return readers
}
