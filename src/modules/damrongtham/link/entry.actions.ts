import {assertVersionUnchanged, type Deps, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField} from '#lib'
import {archiveIssuedDocument} from '#services/documents'
import {attachUploads, filesOfRecord} from '#services/files'
import {listPaperEntries} from '#services/signatures'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {savePictures} from '../field/pictures.ts'
import {saveFormerTextAsNote} from '../matter/matter.actions.ts'
import {isMatterOpen} from '../matter/matter.ts'
import {isProtectedPetitioner} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {translateToThai} from '../notification/notification.ts'
import {validateNoPetitionerNamed} from '../petitioner/naming.ts'
import {listJoinedPetitioners} from '../petitioner/petitioner.store.ts'
import {loadReferralDeadlines} from './clock.ts'
import {
  canRecordReferralEntry,
  getReferralEntryPermissions,
  isEnteredOnAgencyBehalf,
  isReferralEntryTypeName,
  referralEntryTypes,
  validateReferralEntry,
} from './entry.ts'
import {referralLetterTemplate} from './letter.paper.ts'
import {listRecipientAgencies, resolveReferralRecipient} from './letter.ts'
import type {ReferralEntryCorrectionInput, ReferralEntryInput} from './link.fields.ts'
import {listReferralEntries, loadReferralOriginalMatter, referralEntity, referralEntries} from './link.store.ts'
import {isActiveReferral, isImportedReferral, isSameRecipient, referralEntrySubject, referralSubject} from './link.ts'
import {addReferralEntry, lockReferral, recallReferralApprovalRequest, refreshMatterState} from './lock.ts'
import {buildSentReferralColumns, deriveReferralChanges, deriveReferralProgress} from './progress.ts'
import {reassignClosedAgencyReferrals} from './sync.ts'
import type {ReferralEntryTable, ReferralEntryTypeName, ReferralTable} from './tables.ts'

/**
 * Records an entry on a referral, such as the agency's reply or the centre's review of that reply.
 * @throws Refusal forbidden, conflict, invalid
 */
export async function recordReferralEntry(
  tx: Tx,
  deps: Deps,
  {id, name, version}: {id: string; name: ReferralEntryTypeName; version: number | null},
  input: ReferralEntryInput,
  uploads: readonly Upload[] = [],
): Promise<void> {
  const {link, matter} = await lockReferral(tx, id)
  const act = referralEntryTypes[name]
  if (!canRecordReferralEntry(tx.ability, act, link)) throw forbidden()
  if (!act.when(link, await loadReferralOriginalMatter(tx.db, link))) throw conflict('link.problem.overtaken')
  if (version !== null && version !== link.version) throw conflict('link.problem.meanwhile')
  const right =
    name === 'not-ours'
      ? resolveReferralRecipient(await listRecipientAgencies(tx.db, link.unitId, tx.today), input)
      : null
  const problems = [
    ...validateReferralEntry(name, {...link, entries: await listReferralEntries(tx.db, [id])}, input, tx.today),
    ...(right?.problems ?? []),
    ...(await validateTextForAgency(tx, deps, matter, name, input.words)),
  ]
  if (problems.length > 0) throw invalid(problems)
  if (right?.body && isSameRecipient(right.body, link)) throw invalidField('agencyId', 'link.problem.itself')
  const clock = await loadReferralDeadlines(deps, tx.db)
  const onPaper = isEnteredOnAgencyBehalf(tx.ability, act, link)
  const onDay = (onPaper || act.isDated || name === 'receipt' ? input.onDay : null) ?? tx.today
  const dueOn = name === 'more' ? (input.dueOn ?? clock.dueAfter(onDay)) : null
  const accountId = name === 'revealed' ? tx.actor.accountId : null
  const letter = (onPaper && input.letter) || null
  const entry = {
    kind: name,
    letter,
    onDay,
    dueOn,
    words: input.words,
    onPaper: Number(onPaper),
    accountId,
    ...right?.body,
  }
  const subjectId = await addReferralEntry(
    tx,
    link,
    entry,
    deriveReferralChanges(name, link, {onDay, dueOn, onPaper}, clock),
  )
  if (act.by === 'answer')
    await attachUploads(tx, uploads, {
      subject: referralEntrySubject,
      subjectId,
      unitId: link.unitId,
      sealWith: deps.keys,
    })
  await refreshMatterState(tx, link.matterId)
  if (name === 'more') await reassignClosedAgencyReferrals(tx)
}

/**
 * Validates that an entry which the centre writes for an agency names no protected petitioner. If an agency's text were
 * checked too, the agency could discover the petitioner by typing names until one was rejected.
 */
async function validateTextForAgency({db}: Tx, {keys}: Deps, matter: MatterTable, kind: string, words?: string | null) {
  const act = isReferralEntryTypeName(kind) ? referralEntryTypes[kind] : null
  if (act?.by !== 'edit' || act.inner) return []
  const petitioners = await listJoinedPetitioners(db, keys, matter)
  return validateNoPetitionerNamed({words}, petitioners.filter(isProtectedPetitioner))
}

type LockedLink = Awaited<ReturnType<typeof lockReferral>>

async function lockUnchangedLink(tx: Tx, id: string, version: number | null): Promise<LockedLink> {
  const locked = await lockReferral(tx, id)
  if (version !== null) assertVersionUnchanged({version: locked.link.version}, version)
  return locked
}

async function assertCanChangeEntry(
  {db, ability}: Tx,
  action: 'correct' | 'withdraw',
  link: ReferralTable,
  entry: ReferralEntryTable,
) {
  if (!getReferralEntryPermissions(ability, link, entry, await listReferralEntries(db, [link.id]))[action])
    throw forbidden()
}

const describeEntry = ({agencyName}: ReferralTable, {kind, onDay: day, words: text}: ReferralEntryTable) =>
  `${agencyName} · ${translateToThai(`link.kind.${kind}`)} · ${translateToThai('centreCorrection.day', {day})}\n${text ?? ''}`.trim()

async function removeEntry(tx: Tx, deps: Deps, {link, matter}: LockedLink, entry: ReferralEntryTable, reason?: string) {
  const files = await filesOfRecord(tx.db, referralEntrySubject, entry.id)
  if (entry.words || files.length > 0) await saveFormerTextAsNote(tx, deps, matter, describeEntry(link, entry), files)
  await referralEntries.remove(tx, entry, 'entry-withdrawn', {unitId: link.unitId, ...(reason && {reason})})
}

/** Recalculates a referral's state and dates from its entries after a correction or withdrawal. */
export async function recomputeReferral(tx: Tx, deps: Deps, id: string, reason?: string): Promise<void> {
  const {link, matter} = await lockReferral(tx, id)
  const clock = await loadReferralDeadlines(deps, tx.db)
  const unsigned = {state: link.state === 'ended' ? 'returned' : link.state} as const
  const [mark] = isImportedReferral(link) ? await listPaperEntries(tx.db, {subject: referralSubject, id}) : []
  const start = {
    ...link,
    ...(link.sentOn ? buildSentReferralColumns(link.sentOn, clock) : unsigned),
    ...(mark && {lastNewsOn: mark.recordedOn}),
  }
  const {course, lapsed} = deriveReferralProgress(start, (await listReferralEntries(tx.db, [id])).reverse(), clock)
  for (const entry of lapsed) await removeEntry(tx, deps, {link, matter}, entry, reason)
  if (link.state === 'passed-on' && course.state === 'not-ours') course.state = 'passed-on'
  const isRevived = isActiveReferral(course) && !isActiveReferral(link) && isMatterOpen(matter)
  await referralEntity.change(tx, link, {...course, ...(isRevived && {past: 0})}, 'recomputed')
  if (isActiveReferral(course) && !isMatterOpen(matter))
    await addReferralEntry(tx, await referralEntity.locked(tx, id, null), {kind: 'matter-ended'}, {state: 'ended'})
  await refreshMatterState(tx, matter.id)
  await reassignClosedAgencyReferrals(tx)
}

/**
 * Withdraws an entry of a referral and recalculates the referral.
 * @throws Refusal not-found; forbidden; conflict
 */
export const referralEntryWithdrawal = referralEntries.withdrawal({
  parent: lockUnchangedLink,
  version: 'parent',
  async apply(tx, entry, {reason}: ReasonOnlyInput, {deps, parent: {link, matter}}) {
    await assertCanChangeEntry(tx, 'withdraw', link, entry)
    if (entry.kind.startsWith('matter-') && !isMatterOpen(matter)) throw conflict('centreCorrection.problem.closed')
    await removeEntry(tx, deps, {link, matter}, entry, reason)
    if (entry.kind === 'disclosed')
      await referralEntity.change(
        tx,
        link,
        {informant: 'blank', ...(await recallReferralApprovalRequest(tx, link))},
        'corrected',
        {
          reason,
        },
      )
    await recomputeReferral(tx, deps, link.id, reason)
  },
})

/**
 * Corrects an entry of a referral and recalculates the referral. A null date in the input keeps the stored date.
 * @throws Refusal not-found; forbidden; conflict; invalid at `files`
 */
export const referralEntryCorrection = referralEntries.correction({
  parent: lockUnchangedLink,
  version: 'parent',
  async apply(tx, entry, input: ReferralEntryCorrectionInput, {deps, parent: {link, matter}}) {
    await assertCanChangeEntry(tx, 'correct', link, entry)
    const {unitId} = link
    const {words: text, letter, reason} = input
    const problems = await validateTextForAgency(tx, deps, matter, entry.kind, text)
    if (problems.length > 0) throw invalid(problems)
    const changes = {words: text, letter, onDay: input.onDay ?? entry.onDay, dueOn: input.dueOn ?? entry.dueOn}
    await referralEntries.change(tx, entry, changes, 'entry-corrected', {unitId, reason})
    if (entry.words && entry.words !== text) await saveFormerTextAsNote(tx, deps, matter, describeEntry(link, entry))
    if (isReferralEntryTypeName(entry.kind) && referralEntryTypes[entry.kind].by === 'answer')
      await savePictures(tx, input, {subject: referralEntrySubject, subjectId: entry.id, unitId, sealWith: deps.keys})
    await recomputeReferral(tx, deps, link.id, reason)
  },
})

/**
 * Follows the corrected date of a referral letter that was signed on paper, and recalculates its deadlines.
 * @throws Refusal forbidden
 */
export async function correctReferralSignatureDate(
  tx: Tx,
  id: string,
  {on, reason}: {on: Day; reason: string},
  deps: Deps,
) {
  const {link} = await lockReferral(tx, id)
  tx.require('edit', referralSubject, link)
  await referralEntity.change(tx, link, {sentOn: on}, 'letter-corrected', {reason})
  await recomputeReferral(tx, deps, id, reason)
  await archiveIssuedDocument(tx, deps, referralLetterTemplate, id, {on, reason, isSamePaper: true})
}
