// The actions that petitioners take on the public portal, without an account.

import {type Deps, hasChangedFields, type Reader, type Tx} from '#core'
import {conflict, notFound} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import type {CleanedUpload} from '#services/files'
import {currentReceiptDate} from '#services/portal'
import {addDays} from '#thai'
import type {Input} from '#web'
import {acceptsJoinedMatters} from '../joining/joining.actions.ts'
import {addMatterNote, createMatter, quarantineMatterUploads} from '../matter/matter.actions.ts'
import {matters} from '../matter/matter.store.ts'
import {isMatterOpen} from '../matter/matter.ts'
import {buildPetitionerIndexes, isProtectedPetitioner} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {savePetitionerFeedback} from '../notification/notification.actions.ts'
import {translateToThai} from '../notification/notification.ts'
import {listUntriagedMattersByTitle, matterById} from './tell.store.ts'
import type {PetitionInput, portalFeedbackFields} from './tell.ts'

const duplicateWindowDays = 30

/**
 * Registers a matter from the public portal and returns a new receipt code. A recent duplicate from the same sender is
 * joined to the first submission automatically, but only before triage. Afterwards an agency may have read the text,
 * and could use it to follow the matter or to confirm a guess at the petitioner.
 */
export async function submitPortalMatter(tx: Tx, deps: Deps, input: PetitionInput): Promise<{code: string}> {
  const unitId = await findRootUnitId(tx.db)
  if (unitId === null) throw notFound()
  const {title, what, place, spot, petitionerKind, replyWay, name, phone, address} = input
  const where = {district: place?.district ?? null, subdistrict: place?.subdistrict ?? null, spot}
  const payload = {what, ...where, petitionerKind, replyWay, mayShare: Number(input.mayShare)}
  const identity = petitionerKind === 'unnamed' ? null : {name, phone, address, email: null}
  const arrival = {
    unitId,
    receivedOn: await currentReceiptDate(tx.db, deps.clock),
    channel: translateToThai('tell.channel'),
  }
  const entry = {...arrival, ...payload, title, nature: 'complaint' as const, urgent: 0, centreOnly: 1}
  const {matter, code} = await createMatter(tx, deps, entry, {identity})
  const same = {...payload, ...buildPetitionerIndexes(deps.keys, input)}
  const earlier = (await listUntriagedMattersByTitle(tx.db, title, addDays(tx.today, -duplicateWindowDays))).find(
    (other) => other.id !== matter.id && !hasChangedFields(other, same),
  )
  const first = earlier && (await matters.locked(tx, earlier.id, null))
  if (first?.state === 'new' && (await acceptsJoinedMatters(tx.db, first)))
    await matters.change(tx, matter, {state: 'joined', joinedToId: first.id, toldOn: first.toldOn}, 'sent-again')
  return {code}
}

/**
 * Follows `joinedToId` from a matter and returns every matter on the way, starting with `own`. The last element is the
 * main matter, which staff process for the whole group.
 */
export async function loadMatterJoinChain(db: Reader, own: MatterTable): Promise<MatterTable[]> {
  const chain = [own]
  for (let id = own.joinedToId; id !== null && !chain.some((matter) => matter.id === id);) {
    const matter = await matterById(db, id)
    chain.push(matter)
    id = matter.joinedToId
  }
  return chain
}

/**
 * Adds a petitioner's text and files to their own matter, even if it is joined to another.
 * @throws Refusal conflict if the matter has ended or was handed over to HR
 */
export async function addPetitionerMessage(
  tx: Tx,
  deps: Deps,
  id: string,
  text: string,
  files: readonly CleanedUpload[] = [],
) {
  const matter = await matters.locked(tx, id, null)
  if (!isMatterOpen((await loadMatterJoinChain(tx.db, matter)).at(-1) ?? matter)) throw conflict('tell.problem.ended')
  const uploads = isProtectedPetitioner(matter) ? await quarantineMatterUploads(tx, deps.keys, id, files) : files
  await addMatterNote(tx, deps, matter, {
    kind: 'added',
    words: text,
    uploads,
    onDay: await currentReceiptDate(tx.db, deps.clock),
  })
}

/**
 * Records whether the result helped the petitioner. Anything other than a plain 'yes' is also added as a note for the
 * centre to read.
 * @throws Refusal conflict
 */
export async function submitPetitionerFeedback(
  tx: Tx,
  deps: Deps,
  id: string,
  {helped, comment}: Input<typeof portalFeedbackFields>,
) {
  const matter = await matters.locked(tx, id, null)
  await savePetitionerFeedback(tx, matter, helped)
  if (helped === 'yes' && comment === null) return
  const text = [translateToThai(`matter.helped.${helped}`), comment].filter(Boolean).join('\n')
  await addMatterNote(tx, deps, matter, {kind: 'added', words: text})
}
