import {assertUnchanged, type Deps, type Reader, type Tx} from '#core'
import {conflict, idsOf, invalid, type Keys, type Problem, Refusal} from '#lib'
import {lockProvince} from '#modules/personnel'
import {renewAbilities} from '#services/accounts'
import {type Ended, propose, withdrawRequest} from '#services/approvals'
import {cleanUploads, fileName, filesOfRecord, removeFile, storeFile, uploadsFrom} from '#services/files'
import {letterPrefix, readSetting} from '#services/settings'
import {buddhistOffset, type Day, yearOf} from '#thai'
import {problemAt} from '#web/fields'
import {filesIn} from '../hiding/hiding.actions.ts'
import {matters} from '../matter/matter.store.ts'
import type {MatterTable} from '../matter/tables.ts'
import {namingProblems} from '../petitioner/naming.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {joinedTo, notesOfKind} from '../telling/telling.store.ts'
import {linkClock} from './clock.ts'
import {asSent} from './course.ts'
import {followAgencies} from './follow.ts'
import {agenciesOf, bodyOf, headOf, isExempt} from './letter.ts'
import type {Letter} from './link.fields.ts'
import {links, linksOf, nextNumber, originOf} from './link.store.ts'
import {enclosureSubject, isDraft, isLive, isSameBody, isSendable, linkMatter, linkSubject, mayBeNamed} from './link.ts'
import {enter, lockLink, restand} from './lock.ts'
import {signingOf} from './signer.ts'
import type {LinkTable} from './tables.ts'

type Place = {origin: MatterTable; others: LinkTable[]}

/** Validates a referral letter beyond its schema, and resolves its recipient and the copies of its enclosures. */
export async function examine(
  {db, today}: {db: Deps['db']; today: Day},
  {keys}: Pick<Deps, 'keys'>,
  {origin, others}: Place,
  input: Pick<
    Letter,
    | 'agencyId'
    | 'outside'
    | 'title'
    | 'what'
    | 'spot'
    | 'needed'
    | 'namesake'
    | 'enclosures'
    | 'fileIds'
    | 'filesChecked'
  >,
) {
  const {agency, body, problems} = bodyOf(await agenciesOf(db, origin.unitId, today), input)
  const wrong = (field: string, key: string): Problem[] => [{field, message: {key: `link.problem.${key}`}}]
  const people = (await petitionersWith(db, keys, origin)).filter(
    ({petitionerKind}) => petitionerKind !== 'group' && petitionerKind !== 'agency',
  )
  const {title, what, spot, enclosures, namesake = false} = input
  const isTwice = body !== null && others.some((other) => isLive(other) && isSameBody(other, body))
  const {concernsHeadOf} = await signingOf(db, origin.id, today)
  if (concernsHeadOf(body?.agencyId ?? null))
    problems.push({field: 'agencyId', message: {key: 'concern.problem.toHim'}})
  const {copies, problems: wrongFiles} = await readEnclosures(db, keys, origin, input)
  problems.push(
    ...wrongFiles,
    ...(body === null && input.agencyId === null ? wrong('agencyId', 'nobody') : []),
    ...(isTwice ? wrong(input.agencyId === null ? 'outside' : 'agencyId', 'twice') : []),
    ...namingProblems({title, what, spot, enclosures}, people, namesake),
    ...(input.needed !== null && !mayBeNamed(origin) ? wrong('needed', 'secret') : []),
  )
  return {agency, body, copies, problems}
}

/**
 * Validates a referral letter and builds the columns to store.
 * @throws Refusal invalid; forbidden, because only the head of the centre may name an informant without consent
 */
async function written(tx: Tx, deps: Deps, place: Place, input: Letter, was?: LinkTable) {
  const {origin} = place
  if (input.needed !== null) tx.require('settle', linkSubject, {unitId: origin.unitId, hidden: 0})
  const {agency, body, copies, problems} = await examine(tx, deps, place, input)
  if (!body || problems.length > 0) throw invalid(problems)
  const isSame = was !== undefined && isSameBody(was, body)
  const typed = was && !isSame && input.addressee === was.addressee ? null : input.addressee
  const addressee = typed ?? (agency ? await headOf(deps, tx.db, agency.id) : body.agencyName)
  const exempt = isExempt(await readSetting(tx.db, 'centre.askedOnly', tx.today), `${body.agencyName} ${addressee}`)
  const isNeeded = input.needed !== null || (isSame && was.informant === 'needed')
  const informant = !mayBeNamed(origin) ? 'blank' : origin.mayShare === 1 ? 'agreed' : isNeeded ? 'needed' : 'blank'
  const {title, what, spot, soFar, enclosures = null} = input
  // When a matter concerns someone in the province, an outside recipient is a higher authority, so the letter requests
  // instead of ordering.
  const goesUp = body.agencyId === null && (await signingOf(tx.db, origin.id, tx.today)).isSecret
  const wording = {exempt: Number(exempt), asked: Number(exempt || goesUp || input.asked)}
  return {
    ...body,
    addressee,
    ...wording,
    title,
    what,
    spot,
    soFar,
    enclosures,
    copies,
    informant,
    state: input.asDraft ? 'returned' : 'proposed',
  } as const
}

async function submit(tx: Tx, deps: Deps, id: string, {needed, proposedOn}: Letter, copies: Copies): Promise<string> {
  await enclose(tx, deps, await links.locked(tx, id, null), copies)
  const link = await links.locked(tx, id, null)
  if (needed !== null && link.informant === 'needed') await enter(tx, link, {kind: 'disclosed', words: needed})
  if (link.state === 'proposed') await sendUp(tx, deps, link, proposedOn)
  else await keepDraft(tx, link)
  return id
}

async function keepDraft(tx: Tx, {matterId}: LinkTable): Promise<void> {
  if ((await signingOf(tx.db, matterId, tx.today)).isSecret) await renewAbilities(tx)
  await restand(tx, matterId)
}

/**
 * Resubmits a returned letter for approval without changing its text.
 * @returns the approval request's ID
 */
export async function resubmitLetter(tx: Tx, deps: Deps, id: string): Promise<string> {
  const {link} = await lockLink(tx, id)
  tx.require('edit', linkSubject, link)
  await links.change(tx, link, {state: 'proposed'}, 'proposed')
  return sendUp(tx, deps, link)
}

async function sendUp(tx: Tx, deps: Deps, link: LinkTable, proposedOn?: Day | null): Promise<string> {
  const {office, isSecret} = await signingOf(tx.db, link.matterId, tx.today)
  if (office === null) throw conflict('concern.problem.noSigner')
  // Refresh permissions, so that the new approval request is hidden from the people whom the matter concerns.
  if (isSecret) await renewAbilities(tx)
  const id = await propose(tx, deps, {
    matter: linkMatter,
    subjectId: link.id,
    route: office,
    proposedOn,
    note: null,
  }).catch((error) => {
    // The form has no `route` field, so a problem with the approval route is reported as a conflict.
    throw error instanceof Refusal && error.problems[0]?.field === 'route'
      ? new Refusal('conflict', error.problems[0].message)
      : error
  })
  await restand(tx, link.matterId)
  return id
}

const fresh = {past: 0, hidden: 0, reminders: 0}

/**
 * Creates a referral letter and submits it for signature, or saves it as a draft.
 * @returns the referral's ID
 */
export async function proposeLetter(tx: Tx, deps: Deps, matterId: string, input: Letter): Promise<string> {
  const origin = await matters.lockForUpdate(tx, matterId, 'edit', null)
  if (!isSendable(origin)) throw conflict('link.problem.notSendable')
  const others = await linksOf(tx.db, matterId)
  const {copies, ...letter} = await written(tx, deps, {origin, others}, input)
  const isFirst = others.every(({sentOn}) => sentOn === null)
  const place = {
    unitId: origin.unitId,
    matterId,
    originId: matterId,
    readyOn: isFirst ? origin.receivedOn : (input.proposedOn ?? tx.today),
  }
  return submit(
    tx,
    deps,
    await links.add(tx, 'edit', {...letter, ...place, ...fresh}, input.asDraft ? 'added' : 'proposed'),
    input,
    copies,
  )
}

async function lockForChange(tx: Tx, id: string, version: number, when: (link: LinkTable) => boolean) {
  const {link} = await lockLink(tx, id)
  tx.require('edit', linkSubject, link)
  if (!when(link)) throw conflict('link.problem.overtaken')
  assertUnchanged(link, version)
  const others = (await linksOf(tx.db, link.matterId)).filter((other) => other.id !== id)
  return {link, origin: await originOf(tx.db, link), others}
}

/** Corrects a letter that is not signed yet, and submits it anew. */
export async function correctLetter(tx: Tx, deps: Deps, id: string, version: number, input: Letter) {
  const {link, ...place} = await lockForChange(tx, id, version, isDraft)
  const {copies, ...letter} = await written(tx, deps, place, input, link)
  if (link.state === 'proposed') await withdrawRequest(tx, linkSubject, id)
  await links.change(tx, link, letter, 'corrected')
  return submit(tx, deps, id, input, copies)
}

/**
 * Refers a matter that an agency returned as outside its remit to another agency.
 * @returns the new referral's ID
 */
export async function passOn(tx: Tx, deps: Deps, id: string, version: number, input: Letter): Promise<string> {
  const {link, origin, others} = await lockForChange(tx, id, version, ({state}) => state === 'not-ours')
  const {copies, ...letter} = await written(tx, deps, {origin, others: [...others, link]}, input)
  await links.change(tx, link, {state: 'passed-on'}, 'passed-on')
  const {unitId, matterId, originId, lastNewsOn} = link
  const place = {unitId, matterId, originId, readyOn: lastNewsOn ?? tx.today}
  return submit(
    tx,
    deps,
    await links.add(tx, 'edit', {...letter, ...place, ...fresh}, input.asDraft ? 'added' : 'proposed'),
    input,
    copies,
  )
}

/**
 * Allocates the next letter number when none was entered. This happens at signing, so that drafts do not use up
 * numbers.
 */
async function numbered(tx: Tx, {unitId}: LinkTable, on: Day) {
  await lockProvince(tx.db, unitId)
  const year = yearOf(on) + buddhistOffset
  const number = await nextNumber(tx.db, unitId, year)
  return {year, number, letter: `${await letterPrefix(tx.db, tx.today)} (ศดธ.)/${number}`}
}

/**
 * Applies the outcome of a letter's approval request. An approved letter is numbered and marked as sent, and any other
 * letter becomes a draft again.
 */
export async function letterEnded(
  tx: Tx,
  id: string,
  {state, on, signature, letter}: Ended,
  deps: Deps,
): Promise<void> {
  const {link} = await lockLink(tx, id)
  if (link.state !== 'proposed') throw conflict('link.problem.overtaken')
  if (state !== 'approved') return links.change(tx, link, {state: 'returned'}, 'returned')
  const sent = asSent(on, await linkClock(deps, tx.db))
  const signed = {...(letter ? {letter} : await numbered(tx, link, on)), signature: JSON.stringify(signature)}
  await links.change(tx, link, {...sent, ...signed}, 'sent')
  await restand(tx, link.matterId)
  await followAgencies(tx)
}


/**
 * Lists the files of a matter and its joined matters that can be enclosed with a referral. Sealed files and the files
 * of withdrawn entries are excluded.
 */
export async function enclosable(db: Reader, {id, joinedToId}: MatterTable) {
  const ids = [joinedToId ?? id, ...idsOf(await joinedTo(db, joinedToId ?? id))]
  const withdrawn = idsOf(await notesOfKind(db, ids, ['mistaken']))
  const files = []
  for (const each of ids) files.push(...(await filesIn(db, each)))
  return files.filter(({subject, subjectId}) => subject !== enclosureSubject && !withdrawn.includes(subjectId))
}

/** Whether any petitioner of the matter has not consented to being identified to an agency. */
export const hidesSomebody = async (db: Reader, keys: Keys, origin: MatterTable): Promise<boolean> =>
  (await petitionersWith(db, keys, origin)).some((each) => !mayBeNamed(each) || each.mayShare === 0)

/**
 * Copies the selected files under neutral names and without metadata, and validates them. If a petitioner must stay
 * anonymous, the officer must confirm having checked the files, because Mukda cannot tell what an image shows.
 */
async function readEnclosures(
  db: Deps['db'],
  keys: Keys,
  origin: MatterTable,
  {fileIds = [], filesChecked}: Partial<Letter>,
) {
  const problems: Problem[] = []
  if (fileIds.length === 0) return {copies: [], problems}
  const chosen = (await enclosable(db, origin)).filter(({id}) => fileIds.includes(id))
  const cleaned = await cleanUploads(await Array.fromAsync(uploadsFrom({db, keys}, chosen)))
  const copies = chosen.flatMap((original, at) => (cleaned[at] ? {...cleaned[at], original} : []))
  if (chosen.length < new Set(fileIds).size) problems.push(problemAt('fileIds', 'form.choiceUnknown'))
  if (!(await hidesSomebody(db, keys, origin))) return {copies, problems}
  const names = copies.flatMap(({isClean, original}) => (isClean ? [] : fileName({keys}, original))).join(', ')
  if (names) problems.push(problemAt('fileIds', 'link.problem.unclean', {names}))
  if (!filesChecked) problems.push(problemAt('filesChecked', 'link.problem.filesUnchecked'))
  return {copies, problems}
}

type Copies = Awaited<ReturnType<typeof readEnclosures>>['copies']

/** Replaces the enclosed files of an unsigned referral. The caller must have locked the referral. */
async function enclose(tx: Tx, {keys}: Deps, link: LinkTable, copies: Copies): Promise<void> {
  if (copies.length === 0 && link.enclosedFiles === null) return
  for (const {id} of await filesOfRecord(tx.db, enclosureSubject, link.id)) await removeFile(tx, id)
  const owner = {subject: enclosureSubject, subjectId: link.id, unitId: link.unitId, sealWith: keys}
  const ids: Record<string, string> = {}
  for (const {name, bytes, original} of copies)
    ids[original.id] = await storeFile(tx, {...owner, name, bytes, mediaType: original.mediaType})
  await links.change(tx, link, {enclosedFiles: JSON.stringify(ids)}, 'enclosed')
}
