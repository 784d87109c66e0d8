import {assertUnchanged, type Deps, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField} from '#lib'
import {correctSignedDay, findPaperApprovalStep, listRecordDecisions} from '#services/approvals'
import {archiveIssuedDocument} from '#services/documents'
import {attachUploads, filesOfRecord} from '#services/files'
import {listPaperEntries} from '#services/from-paper'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {savePictures} from '../field/pictures.ts'
import {saveFormerTextAsNote} from '../matter/matter.actions.ts'
import {isMatterOpen} from '../matter/matter.ts'
import {isProtectedPetitioner} from '../matter/petitioner.ts'
import {thai} from '../notification/notification.ts'
import {validateNoPetitionerNamed} from '../petitioner/naming.ts'
import {listJoinedPetitioners} from '../petitioner/petitioner.store.ts'
import {loadLinkDeadlines} from './clock.ts'
import {
  canRecordLinkAct,
  isLinkAct,
  isRecordedForAgency,
  linkActs,
  linkEntryPermissions,
  validateLinkEntry,
} from './entry.ts'
import {linkLetterTemplate} from './letter.paper.ts'
import {listRecipientAgencies, resolveLinkRecipient} from './letter.ts'
import type {LinkEntryCorrectionInput, LinkEntryInput} from './link.fields.ts'
import {linkEntries, listLinkEntries, listMatterLinks, loadOriginMatter, serviceLinks} from './link.store.ts'
import {isActiveLink, isImportedLink, isSameRecipient, linkEntrySubject, linkSubject} from './link.ts'
import {addLinkEntry, lockLink, recallPendingLetter, refreshMatterState} from './lock.ts'
import {buildSentLinkColumns, deriveLinkChanges, deriveLinkProgress} from './progress.ts'
import {linkRemarksPolicy} from './remarks.ts'
import {reassignClosedAgencyLinks} from './sync.ts'
import type {LinkActName, LinkEntryTable, LinkTable} from './tables.ts'

/**
 * Records an entry on a referral, such as the agency's reply or the centre's review of that reply.
 * @throws Refusal forbidden, conflict, invalid
 */
export async function recordLinkAct(
  tx: Tx,
  deps: Deps,
  {id, name, version}: {id: string; name: LinkActName; version: number | null},
  input: LinkEntryInput,
  uploads: readonly Upload[] = [],
): Promise<void> {
  const {link, matter} = await lockLink(tx, id)
  const act = linkActs[name]
  if (!canRecordLinkAct(tx.ability, act, link)) throw forbidden()
  if (!act.when(link, await loadOriginMatter(tx.db, link))) throw conflict('link.problem.overtaken')
  if (version !== null && version !== link.version) throw conflict('link.problem.meanwhile')
  const right =
    name === 'not-ours' ? resolveLinkRecipient(await listRecipientAgencies(tx.db, link.unitId, tx.today), input) : null
  // Only text written by the centre is rejected for naming a protected petitioner. If an agency's text were checked
  // too, the agency could discover the petitioner by typing names until one was rejected.
  const isForAgency = act.by === 'edit' && !act.inner
  const unknown = isForAgency
    ? (await listJoinedPetitioners(tx.db, deps.keys, matter)).filter(isProtectedPetitioner)
    : []
  const problems = [
    ...validateLinkEntry(name, link, input, tx.today),
    ...(right?.problems ?? []),
    ...validateNoPetitionerNamed({words: input.words}, unknown),
  ]
  if (problems.length > 0) throw invalid(problems)
  if (right?.body && isSameRecipient(right.body, link)) throw invalidField('agencyId', 'link.problem.itself')
  const clock = await loadLinkDeadlines(deps, tx.db)
  const onPaper = isRecordedForAgency(tx.ability, act, link)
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
  const subjectId = await addLinkEntry(tx, link, entry, deriveLinkChanges(name, link, {onDay, dueOn, onPaper}, clock))
  if (act.by === 'answer')
    await attachUploads(tx, uploads, {subject: linkEntrySubject, subjectId, unitId: link.unitId, sealWith: deps.keys})
  await refreshMatterState(tx, link.matterId)
  if (name === 'more') await reassignClosedAgencyLinks(tx)
}

type LockedLink = Awaited<ReturnType<typeof lockLink>>

async function lockUnchangedLink(tx: Tx, id: string, version: number | null): Promise<LockedLink> {
  const locked = await lockLink(tx, id)
  if (version !== null) assertUnchanged({version: locked.link.version}, version)
  return locked
}

async function assertCanChangeEntry(
  {db, ability}: Tx,
  action: 'correct' | 'withdraw',
  link: LinkTable,
  entry: LinkEntryTable,
) {
  if (!linkEntryPermissions(ability, link, entry, await listLinkEntries(db, [link.id]))[action]) throw forbidden()
}

const describeEntry = ({agencyName}: LinkTable, {kind, onDay: day, words: text}: LinkEntryTable) =>
  `${agencyName} · ${thai(`link.kind.${kind}`)} · ${thai('centreCorrection.day', {day})}\n${text ?? ''}`.trim()

async function removeEntry(tx: Tx, deps: Deps, {link, matter}: LockedLink, entry: LinkEntryTable, reason?: string) {
  const files = await filesOfRecord(tx.db, linkEntrySubject, entry.id)
  if (entry.words || files.length > 0) await saveFormerTextAsNote(tx, deps, matter, describeEntry(link, entry), files)
  await linkEntries.remove(tx, entry, 'entry-withdrawn', {unitId: link.unitId, ...(reason && {reason})})
}

/**
 * Recalculates a referral's state and dates from its entries after a correction or withdrawal.
 * @throws Refusal conflict if this would create a second open referral to the same recipient
 */
export async function recomputeLink(tx: Tx, deps: Deps, id: string, reason?: string): Promise<void> {
  const {link, matter} = await lockLink(tx, id)
  const clock = await loadLinkDeadlines(deps, tx.db)
  const unsigned = {state: link.state === 'ended' ? 'returned' : link.state} as const
  const [mark] = isImportedLink(link) ? await listPaperEntries(tx.db, {subject: linkSubject, id}) : []
  const start = {
    ...link,
    ...(link.sentOn ? buildSentLinkColumns(link.sentOn, clock) : unsigned),
    ...(mark && {lastNewsOn: mark.recordedOn}),
  }
  const {course, lapsed} = deriveLinkProgress(start, (await listLinkEntries(tx.db, [id])).reverse(), clock)
  for (const entry of lapsed) await removeEntry(tx, deps, {link, matter}, entry, reason)
  if (link.state === 'passed-on' && course.state === 'not-ours') course.state = 'passed-on'
  const isRevived = isActiveLink(course) && !isActiveLink(link) && isMatterOpen(matter)
  if (
    isRevived &&
    (await listMatterLinks(tx.db, matter.id)).some((other) => isActiveLink(other) && isSameRecipient(other, link))
  )
    throw conflict('centreCorrection.problem.twice')
  await serviceLinks.change(tx, link, {...course, ...(isRevived && {past: 0})}, 'recomputed')
  if (isActiveLink(course) && !isMatterOpen(matter))
    await addLinkEntry(tx, await serviceLinks.locked(tx, id, null), {kind: 'matter-ended'}, {state: 'ended'})
  await refreshMatterState(tx, matter.id)
  await reassignClosedAgencyLinks(tx)
}

/**
 * Withdraws an entry of a referral and recalculates the referral.
 * @throws Refusal not-found; forbidden; conflict
 */
export const linkEntryWithdrawal = linkEntries.withdrawal({
  parent: lockUnchangedLink,
  version: 'parent',
  async apply(tx, entry, {reason}: ReasonOnlyInput, {deps, parent: {link, matter}}) {
    await assertCanChangeEntry(tx, 'withdraw', link, entry)
    if (entry.kind.startsWith('matter-') && !isMatterOpen(matter)) throw conflict('centreCorrection.problem.closed')
    await removeEntry(tx, deps, {link, matter}, entry, reason)
    if (entry.kind === 'disclosed')
      await serviceLinks.change(tx, link, {informant: 'blank', ...(await recallPendingLetter(tx, link))}, 'corrected', {
        reason,
      })
    await recomputeLink(tx, deps, link.id, reason)
  },
})

/**
 * Corrects an entry of a referral and recalculates the referral. A null date in the input keeps the stored date.
 * @throws Refusal not-found; forbidden; conflict; invalid at `files`
 */
export const linkEntryCorrection = linkEntries.correction({
  parent: lockUnchangedLink,
  version: 'parent',
  async apply(tx, entry, input: LinkEntryCorrectionInput, {deps, parent: {link, matter}}) {
    await assertCanChangeEntry(tx, 'correct', link, entry)
    const {unitId} = link
    const {words: text, letter, reason} = input
    const changes = {words: text, letter, onDay: input.onDay ?? entry.onDay, dueOn: input.dueOn ?? entry.dueOn}
    await linkEntries.change(tx, entry, changes, 'entry-corrected', {unitId, reason})
    if (entry.words && entry.words !== text) await saveFormerTextAsNote(tx, deps, matter, describeEntry(link, entry))
    if (isLinkAct(entry.kind) && linkActs[entry.kind].by === 'answer')
      await savePictures(tx, input, {subject: linkEntrySubject, subjectId: entry.id, unitId, sealWith: deps.keys})
    await recomputeLink(tx, deps, link.id, reason)
  },
})

/**
 * Corrects the signature date of a referral letter that was signed on paper, and recalculates its deadlines.
 * @throws Refusal forbidden; conflict; invalid at `signedOn`
 */
export const linkSignatureDateCorrection = serviceLinks.correction({
  async lock(tx, id, version) {
    const {link} = await lockUnchangedLink(tx, id, version)
    tx.require('edit', linkSubject, link)
    return link
  },
  async apply(tx, link, {signedOn, reason: typed}: ReasonOnlyInput & {signedOn: Day}, {deps}) {
    const [paper] = await listRecordDecisions(tx.db, linkSubject, link.id)
    if (!paper || !(await findPaperApprovalStep(tx.db, tx.ability, paper))) throw conflict('link.problem.notByPen')
    const reason = (await linkRemarksPolicy.filter({db: tx.db, keys: deps.keys}, tx.ability, link.id)).mask(typed)
    await correctSignedDay(tx, deps, paper.id, signedOn, reason)
    const earlier = (await listLinkEntries(tx.db, [link.id])).findLast(
      ({kind, onDay}) => isLinkAct(kind) && linkActs[kind].by === 'answer' && onDay < signedOn,
    )
    if (earlier) throw invalidField('signedOn', 'link.problem.afterNews', {day: earlier.onDay})
    await serviceLinks.change(tx, link, {sentOn: signedOn}, 'corrected', {reason})
    await recomputeLink(tx, deps, link.id, reason)
    await archiveIssuedDocument(tx, deps, linkLetterTemplate, link.id, {on: signedOn, reason, isSamePaper: true})
  },
})
