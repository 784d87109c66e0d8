import {assertVersionUnchanged, type Deps, type Reader, type Tx} from '#core'
import {conflict, invalid, type Keys, newId, type Problem, pluckIds, Refusal} from '#lib'
import {lockProvince} from '#modules/personnel'
import {invalidateAllAbilities} from '#services/accounts'
import {type ApprovalResult, submitForApproval, withdrawRequest} from '#services/approvals'
import {
  filesOfRecord,
  readFileName,
  readFilesAsUploads,
  removeFile,
  storeFile,
  stripUploadMetadata,
} from '#services/files'
import {readSetting, requireLetterNumberPrefix} from '#services/settings'
import {buddhistEraYearOffset, type Day, yearOf} from '#thai'
import {buildFieldError} from '#web/fields'
import {matters} from '../matter/matter.store.ts'
import type {MatterTable} from '../matter/tables.ts'
import {listJoinedMatters, listMatterNotesByKind} from '../notification/notification.store.ts'
import {validateNoPetitionerNamed} from '../petitioner/naming.ts'
import {listJoinedPetitioners} from '../petitioner/petitioner.store.ts'
import {listMatterFiles} from '../redaction/redaction.actions.ts'
import {loadReferralDeadlines} from './clock.ts'
import {referralLetterTexts, toStartingDraft} from './letter.texts.ts'
import {
  isExemptFromGovernorOrders,
  listRecipientAgencies,
  loadAgencyHeadTitle,
  resolveReferralRecipient,
} from './letter.ts'
import {type AnsweredLetterInput, saveLetterTexts} from './letter-text.actions.ts'
import type {ReferralLetterInput} from './link.fields.ts'
import {oneReferralPerRecipient} from './link.invariants.ts'
import {listMatterReferrals, loadReferralOriginalMatter, nextReferralNumber, referralEntity} from './link.store.ts'
import {
  canDisclosePetitionerName,
  canReferMatter,
  findLastWrittenLetter,
  isActiveReferral,
  isDraftReferral,
  isSameRecipient,
  referralDocumentType,
  referralEnclosureSubject,
  referralSubject,
} from './link.ts'
import {addReferralEntry, lockReferral, refreshMatterState} from './lock.ts'
import {buildSentReferralColumns} from './progress.ts'
import {resolveMatterSigner} from './signer.ts'
import {reassignClosedAgencyReferrals} from './sync.ts'
import type {ReferralTable} from './tables.ts'

type LetterContext = {origin: MatterTable; others: ReferralTable[]}

/** Validates a referral letter beyond its schema, and resolves its recipient and the copies of its enclosures. */
export async function validateReferralLetter(
  {db, today}: {db: Deps['db']; today: Day},
  {keys}: Pick<Deps, 'keys'>,
  {origin, others}: LetterContext,
  input: Pick<
    ReferralLetterInput,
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
  const {agency, body, problems} = resolveReferralRecipient(
    await listRecipientAgencies(db, origin.unitId, today),
    input,
  )
  const wrong = (field: string, key: string): Problem[] => [{field, message: {key: `link.problem.${key}`}}]
  const people = (await listJoinedPetitioners(db, keys, origin)).filter(
    ({petitionerKind}) => petitionerKind !== 'group' && petitionerKind !== 'agency',
  )
  const {title, what, spot, enclosures, namesake = false} = input
  const referrals = others.filter(isActiveReferral)
  const twice = body ? oneReferralPerRecipient.listProblems(today, {referrals: [...referrals, body]}, {referrals}) : []
  const {concernsHeadOf} = await resolveMatterSigner(db, origin.id, today)
  if (concernsHeadOf(body?.agencyId ?? null))
    problems.push({field: 'agencyId', message: {key: 'concern.problem.toHim'}})
  const {copies, problems: wrongFiles} = await prepareEnclosures(db, keys, origin, input)
  problems.push(
    ...wrongFiles,
    ...(body === null && input.agencyId === null ? wrong('agencyId', 'nobody') : []),
    ...twice.slice(0, 1).map((problem) => ({...problem, field: input.agencyId === null ? 'outside' : 'agencyId'})),
    ...validateNoPetitionerNamed({title, what, spot, enclosures}, people, namesake),
    ...(input.needed !== null && !canDisclosePetitionerName(origin) ? wrong('needed', 'secret') : []),
  )
  return {agency, body, copies, problems}
}

/**
 * Validates a referral letter and builds the columns to store.
 * @throws Refusal invalid; forbidden, because only the head of the centre may name an informant without consent
 */
async function buildLetterColumns(
  tx: Tx,
  deps: Deps,
  place: LetterContext,
  input: ReferralLetterInput,
  was?: ReferralTable,
) {
  const {origin} = place
  if (input.needed !== null) tx.require('settle', referralSubject, {unitId: origin.unitId, hidden: 0})
  const {agency, body, copies, problems} = await validateReferralLetter(tx, deps, place, input)
  if (!body || problems.length > 0) throw invalid(problems)
  const isSame = was !== undefined && isSameRecipient(was, body)
  const typed = was && !isSame && input.addressee === was.addressee ? null : input.addressee
  const addressee = typed ?? (agency ? await loadAgencyHeadTitle(deps, tx.db, agency.id) : body.agencyName)
  const exempt = isExemptFromGovernorOrders(
    await readSetting(tx.db, 'centre.askedOnly', tx.today),
    `${body.agencyName} ${addressee}`,
  )
  const isNeeded = input.needed !== null || (isSame && was.informant === 'needed')
  const informant = !canDisclosePetitionerName(origin)
    ? 'blank'
    : origin.mayShare === 1
      ? 'agreed'
      : isNeeded
        ? 'needed'
        : 'blank'
  const {title, what, spot, soFar, enclosures = null} = input
  // If the complaint concerns one of the province's own officials, a recipient outside the province's agencies is taken
  // to be a higher authority. The letter is then worded as a request instead of an order.
  const goesUp = body.agencyId === null && (await resolveMatterSigner(tx.db, origin.id, tx.today)).isSecret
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

async function submitOrSaveDraft(
  tx: Tx,
  deps: Deps,
  id: string,
  {needed, proposedOn}: ReferralLetterInput,
  copies: Copies,
): Promise<string> {
  await replaceEnclosures(tx, deps, await referralEntity.locked(tx, id, null), copies)
  const link = await referralEntity.locked(tx, id, null)
  if (needed !== null && link.informant === 'needed')
    await addReferralEntry(tx, link, {kind: 'disclosed', words: needed})
  if (link.state === 'proposed') await requestSignature(tx, deps, link, proposedOn)
  else await refreshAfterDraft(tx, link)
  return id
}

async function refreshAfterDraft(tx: Tx, {matterId}: ReferralTable): Promise<void> {
  if ((await resolveMatterSigner(tx.db, matterId, tx.today)).isSecret) await invalidateAllAbilities(tx)
  await refreshMatterState(tx, matterId)
}

/**
 * Resubmits a returned letter for approval without changing its text.
 * @returns the approval request's ID
 */
export async function resubmitReferralLetter(tx: Tx, deps: Deps, id: string): Promise<string> {
  const {link} = await lockReferral(tx, id)
  tx.require('edit', referralSubject, link)
  await referralLetterTexts.requireReviewed(tx, deps, link)
  await referralEntity.change(tx, link, {state: 'proposed'}, 'proposed')
  return requestSignature(tx, deps, link)
}

async function requestSignature(tx: Tx, deps: Deps, link: ReferralTable, proposedOn?: Day | null): Promise<string> {
  const {office, isSecret} = await resolveMatterSigner(tx.db, link.matterId, tx.today)
  if (office === null) throw conflict('concern.problem.noSigner')
  // Refresh permissions, so that the new approval request is hidden from the people whom the matter concerns.
  if (isSecret) await invalidateAllAbilities(tx)
  const id = await submitForApproval(tx, deps, {
    matter: referralDocumentType,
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
  await refreshMatterState(tx, link.matterId)
  return id
}

type NewReferral = Pick<ReferralTable, 'unitId' | 'matterId' | 'originId' | 'readyOn'>

/** Adds a referral whose form began with the text of the `earlier` letter, and submits it or saves it as a draft. */
async function addReferral(
  tx: Tx,
  deps: Deps,
  context: LetterContext & {earlier: ReferralTable | undefined},
  place: NewReferral,
  typed: AnsweredLetterInput,
): Promise<string> {
  const id = newId()
  const input = await saveLetterTexts(tx, deps, toStartingDraft(context.origin, context.earlier), id, typed)
  const {copies, ...letter} = await buildLetterColumns(tx, deps, context, input)
  const row = {...letter, ...place, past: 0, hidden: 0, reminders: 0}
  tx.require('edit', referralSubject, row)
  const {payload} = await referralEntity.insert(tx, row, id)
  referralEntity.tell(tx, {id, unitId: row.unitId}, input.asDraft ? 'added' : 'proposed', payload)
  return submitOrSaveDraft(tx, deps, id, input, copies)
}

/**
 * Creates a referral letter and submits it for signature, or saves it as a draft.
 * @returns the referral's ID
 */
export async function proposeReferralLetter(
  tx: Tx,
  deps: Deps,
  matterId: string,
  input: AnsweredLetterInput,
): Promise<string> {
  const origin = await matters.lockForUpdate(tx, matterId, 'edit', null)
  if (!canReferMatter(origin)) throw conflict('link.problem.notSendable')
  const others = await listMatterReferrals(tx.db, matterId)
  const isFirst = others.every(({sentOn}) => sentOn === null)
  const place = {
    unitId: origin.unitId,
    matterId,
    originId: matterId,
    readyOn: isFirst ? origin.receivedOn : (input.proposedOn ?? tx.today),
  }
  return addReferral(tx, deps, {origin, others, earlier: findLastWrittenLetter(others)}, place, input)
}

async function lockForChange(tx: Tx, id: string, version: number, when: (link: ReferralTable) => boolean) {
  const {link} = await lockReferral(tx, id)
  tx.require('edit', referralSubject, link)
  if (!when(link)) throw conflict('link.problem.overtaken')
  assertVersionUnchanged(link, version)
  const others = (await listMatterReferrals(tx.db, link.matterId)).filter((other) => other.id !== id)
  return {link, origin: await loadReferralOriginalMatter(tx.db, link), others}
}

/** Corrects a letter that is not signed yet, and submits it anew. */
export async function correctReferralLetter(
  tx: Tx,
  deps: Deps,
  id: string,
  version: number,
  typed: AnsweredLetterInput,
) {
  const {link, ...place} = await lockForChange(tx, id, version, isDraftReferral)
  const input = await saveLetterTexts(tx, deps, link, id, typed)
  const {copies, ...letter} = await buildLetterColumns(tx, deps, place, input, link)
  if (link.state === 'proposed') await withdrawRequest(tx, referralSubject, id)
  await referralEntity.change(tx, link, letter, 'corrected')
  return submitOrSaveDraft(tx, deps, id, input, copies)
}

/**
 * Refers a matter that an agency returned as outside its remit to another agency.
 * @returns the new referral's ID
 */
export async function forwardReturnedReferral(
  tx: Tx,
  deps: Deps,
  id: string,
  version: number,
  input: AnsweredLetterInput,
): Promise<string> {
  const {link, origin, others} = await lockForChange(tx, id, version, ({state}) => state === 'not-ours')
  await referralEntity.change(tx, link, {state: 'passed-on'}, 'passed-on')
  const {unitId, matterId, originId, lastNewsOn} = link
  const place = {unitId, matterId, originId, readyOn: lastNewsOn ?? tx.today}
  return addReferral(tx, deps, {origin, others: [...others, link], earlier: link}, place, input)
}

/**
 * Allocates the next letter number when none was entered. This happens at signing, so that drafts do not use up
 * numbers.
 */
async function allocateLetterNumber(tx: Tx, {unitId}: ReferralTable, on: Day) {
  await lockProvince(tx.db, unitId)
  const year = yearOf(on) + buddhistEraYearOffset
  const number = await nextReferralNumber(tx.db, unitId, year)
  return {year, number, letter: `${await requireLetterNumberPrefix(tx.db, tx.today)} (ศดธ.)/${number}`}
}

/**
 * Applies the outcome of a letter's approval request. An approved letter is numbered and marked as sent, and any other
 * letter becomes a draft again.
 */
export async function applyReferralLetterDecision(
  tx: Tx,
  id: string,
  {state, on, signatureId = null, letter}: ApprovalResult,
  deps: Deps,
): Promise<void> {
  const {link} = await lockReferral(tx, id)
  if (link.state !== 'proposed') throw conflict('link.problem.overtaken')
  if (state !== 'approved') return referralEntity.change(tx, link, {state: 'returned'}, 'returned')
  const sent = buildSentReferralColumns(on, await loadReferralDeadlines(deps, tx.db))
  const numbered = letter ? {letter} : await allocateLetterNumber(tx, link, on)
  await referralEntity.change(tx, link, {...sent, ...numbered, signatureId}, 'sent')
  await refreshMatterState(tx, link.matterId)
  await reassignClosedAgencyReferrals(tx)
}

/**
 * Lists the files of a matter and its joined matters that can be enclosed with a referral. Sealed files and the files
 * of withdrawn entries are excluded.
 */
export async function listEnclosableFiles(db: Reader, {id, joinedToId}: MatterTable) {
  const ids = [joinedToId ?? id, ...pluckIds(await listJoinedMatters(db, joinedToId ?? id))]
  const withdrawn = pluckIds(await listMatterNotesByKind(db, ids, ['mistaken']))
  const files = []
  for (const each of ids) files.push(...(await listMatterFiles(db, each)))
  return files.filter(({subject, subjectId}) => subject !== referralEnclosureSubject && !withdrawn.includes(subjectId))
}

/** Whether any petitioner of the matter has not consented to being identified to an agency. */
export const hasUndisclosedPetitioner = async (db: Reader, keys: Keys, origin: MatterTable): Promise<boolean> =>
  (await listJoinedPetitioners(db, keys, origin)).some(
    (each) => !canDisclosePetitionerName(each) || each.mayShare === 0,
  )

/**
 * Copies the selected files under neutral names and without metadata, and validates them. If a petitioner must stay
 * anonymous, the officer must confirm having checked the files, because Mukda cannot tell what an image shows.
 */
async function prepareEnclosures(
  db: Deps['db'],
  keys: Keys,
  origin: MatterTable,
  {fileIds = [], filesChecked}: Partial<ReferralLetterInput>,
) {
  const problems: Problem[] = []
  if (fileIds.length === 0) return {copies: [], problems}
  const chosen = (await listEnclosableFiles(db, origin)).filter(({id}) => fileIds.includes(id))
  const cleaned = await stripUploadMetadata(await Array.fromAsync(readFilesAsUploads({db, keys}, chosen)))
  const copies = chosen.flatMap((original, at) => (cleaned[at] ? {...cleaned[at], original} : []))
  if (chosen.length < new Set(fileIds).size) problems.push(buildFieldError('fileIds', 'form.choiceUnknown'))
  if (!(await hasUndisclosedPetitioner(db, keys, origin))) return {copies, problems}
  const names = copies.flatMap(({isClean, original}) => (isClean ? [] : readFileName({keys}, original))).join(', ')
  if (names) problems.push(buildFieldError('fileIds', 'link.problem.unclean', {names}))
  if (!filesChecked) problems.push(buildFieldError('filesChecked', 'link.problem.filesUnchecked'))
  return {copies, problems}
}

type Copies = Awaited<ReturnType<typeof prepareEnclosures>>['copies']

/** Replaces the enclosed files of an unsigned referral. The caller must have locked the referral. */
async function replaceEnclosures(tx: Tx, {keys}: Deps, link: ReferralTable, copies: Copies): Promise<void> {
  if (copies.length === 0 && link.enclosedFiles === null) return
  for (const {id} of await filesOfRecord(tx.db, referralEnclosureSubject, link.id)) await removeFile(tx, id)
  const owner = {subject: referralEnclosureSubject, subjectId: link.id, unitId: link.unitId, sealWith: keys}
  const ids: Record<string, string> = {}
  for (const {name, content, original} of copies)
    ids[original.id] = await storeFile(tx, {...owner, name, content, mediaType: original.mediaType})
  await referralEntity.change(tx, link, {enclosedFiles: JSON.stringify(ids)}, 'enclosed')
}
