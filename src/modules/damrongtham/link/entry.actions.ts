import {assertUnchanged, type Deps, type Reasoned, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField} from '#lib'
import {correctSignedDay, decisionsOf, penApproval} from '#services/approvals'
import {archiveIssued} from '#services/documents'
import {attachAll, filesOfRecord} from '#services/files'
import {paperEntriesOf} from '#services/from-paper'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {savePictures} from '../field/pictures.ts'
import {noteFormerText} from '../matter/matter.actions.ts'
import {isOpen} from '../matter/matter.ts'
import {isUnknown} from '../matter/petitioner.ts'
import {namingProblems} from '../petitioner/naming.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {thai} from '../telling/telling.ts'
import {linkClock} from './clock.ts'
import {asSent, changesOf, courseOf} from './course.ts'
import {acts, allowedCorrections, entryProblems, isAct, isOnPaper, mayEnter} from './entry.ts'
import {followAgencies} from './follow.ts'
import {letterForm} from './letter.paper.ts'
import {agenciesOf, bodyOf} from './letter.ts'
import type {Entered, EntryCorrection} from './link.fields.ts'
import {entries, entriesOf, links, linksOf, originOf} from './link.store.ts'
import {entrySubject, isEarlierLetter, isLive, isSameBody, linkSubject} from './link.ts'
import {enter, lockLink, recalled, restand} from './lock.ts'
import {letterRemarks} from './remarks.ts'
import type {ActName, EntryTable, LinkTable} from './tables.ts'

/**
 * Records an entry on a referral, such as the agency's reply or the centre's review of that reply.
 * @throws Refusal forbidden, conflict, invalid
 */
export async function enterAct(
  tx: Tx,
  deps: Deps,
  {id, name, version}: {id: string; name: ActName; version: number | null},
  input: Entered,
  uploads: readonly Upload[] = [],
): Promise<void> {
  const {link, matter} = await lockLink(tx, id)
  const act = acts[name]
  if (!mayEnter(tx.ability, act, link)) throw forbidden()
  if (!act.when(link, await originOf(tx.db, link))) throw conflict('link.problem.overtaken')
  if (version !== null && version !== link.version) throw conflict('link.problem.meanwhile')
  const right = name === 'not-ours' ? bodyOf(await agenciesOf(tx.db, link.unitId, tx.today), input) : null
  // Only the centre's text is checked for petitioners' names. Rejecting an agency's text would let the agency test
  // guessed names.
  const isForAgency = act.by === 'edit' && !act.inner
  const unknown = isForAgency ? (await petitionersWith(tx.db, deps.keys, matter)).filter(isUnknown) : []
  const problems = [
    ...entryProblems(name, link, input, tx.today),
    ...(right?.problems ?? []),
    ...namingProblems({words: input.words}, unknown),
  ]
  if (problems.length > 0) throw invalid(problems)
  if (right?.body && isSameBody(right.body, link)) throw invalidField('agencyId', 'link.problem.itself')
  const clock = await linkClock(deps, tx.db)
  const onPaper = isOnPaper(tx.ability, act, link)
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
  const subjectId = await enter(tx, link, entry, changesOf(name, link, {onDay, dueOn, onPaper}, clock))
  if (act.by === 'answer')
    await attachAll(tx, uploads, {subject: entrySubject, subjectId, unitId: link.unitId, sealWith: deps.keys})
  await restand(tx, link.matterId)
  if (name === 'more') await followAgencies(tx)
}


type Locked = Awaited<ReturnType<typeof lockLink>>

async function lockUnchanged(tx: Tx, id: string, version: number | null): Promise<Locked> {
  const locked = await lockLink(tx, id)
  if (version !== null) assertUnchanged({version: locked.link.version}, version)
  return locked
}

async function requireAllowed({db, ability}: Tx, action: 'correct' | 'withdraw', link: LinkTable, entry: EntryTable) {
  if (!allowedCorrections(ability, link, entry, await entriesOf(db, [link.id]))[action]) throw forbidden()
}

const described = ({agencyName}: LinkTable, {kind, onDay: day, words: text}: EntryTable) =>
  `${agencyName} · ${thai(`link.kind.${kind}`)} · ${thai('centreCorrection.day', {day})}\n${text ?? ''}`.trim()

async function removeEntry(tx: Tx, deps: Deps, {link, matter}: Locked, entry: EntryTable, reason?: string) {
  const files = await filesOfRecord(tx.db, entrySubject, entry.id)
  if (entry.words || files.length > 0) await noteFormerText(tx, deps, matter, described(link, entry), files)
  await entries.remove(tx, entry, 'entry-withdrawn', {unitId: link.unitId, ...(reason && {reason})})
}

/**
 * Recalculates a referral's state and dates from its entries after a correction or withdrawal.
 * @throws Refusal conflict if this would create a second open referral to the same recipient
 */
export async function recomputeLink(tx: Tx, deps: Deps, id: string, reason?: string): Promise<void> {
  const {link, matter} = await lockLink(tx, id)
  const clock = await linkClock(deps, tx.db)
  const unsigned = {state: link.state === 'ended' ? 'returned' : link.state} as const
  const [mark] = isEarlierLetter(link) ? await paperEntriesOf(tx.db, {subject: linkSubject, id}) : []
  const start = {
    ...link,
    ...(link.sentOn ? asSent(link.sentOn, clock) : unsigned),
    ...(mark && {lastNewsOn: mark.recordedOn}),
  }
  const {course, lapsed} = courseOf(start, (await entriesOf(tx.db, [id])).reverse(), clock)
  for (const entry of lapsed) await removeEntry(tx, deps, {link, matter}, entry, reason)
  if (link.state === 'passed-on' && course.state === 'not-ours') course.state = 'passed-on'
  const isRevived = isLive(course) && !isLive(link) && isOpen(matter)
  if (isRevived && (await linksOf(tx.db, matter.id)).some((other) => isLive(other) && isSameBody(other, link)))
    throw conflict('centreCorrection.problem.twice')
  await links.change(tx, link, {...course, ...(isRevived && {past: 0})}, 'recomputed')
  if (isLive(course) && !isOpen(matter))
    await enter(tx, await links.locked(tx, id, null), {kind: 'matter-ended'}, {state: 'ended'})
  await restand(tx, matter.id)
  await followAgencies(tx)
}

/**
 * Withdraws an entry of a referral and recalculates the referral.
 * @throws Refusal not-found; forbidden; conflict
 */
export const entryWithdrawal = entries.withdrawal({
  parent: lockUnchanged,
  version: 'parent',
  async apply(tx, entry, {reason}: Reasoned, {deps, parent: {link, matter}}) {
    await requireAllowed(tx, 'withdraw', link, entry)
    if (entry.kind.startsWith('matter-') && !isOpen(matter)) throw conflict('centreCorrection.problem.closed')
    await removeEntry(tx, deps, {link, matter}, entry, reason)
    if (entry.kind === 'disclosed')
      await links.change(tx, link, {informant: 'blank', ...(await recalled(tx, link))}, 'corrected', {reason})
    await recomputeLink(tx, deps, link.id, reason)
  },
})

/**
 * Corrects an entry of a referral and recalculates the referral. A null date in the input keeps the stored date.
 * @throws Refusal not-found; forbidden; conflict; invalid at `files`
 */
export const entryCorrection = entries.correction({
  parent: lockUnchanged,
  version: 'parent',
  async apply(tx, entry, input: EntryCorrection, {deps, parent: {link, matter}}) {
    await requireAllowed(tx, 'correct', link, entry)
    const {unitId} = link
    const {words: text, letter, reason} = input
    const changes = {words: text, letter, onDay: input.onDay ?? entry.onDay, dueOn: input.dueOn ?? entry.dueOn}
    await entries.change(tx, entry, changes, 'entry-corrected', {unitId, reason})
    if (entry.words && entry.words !== text) await noteFormerText(tx, deps, matter, described(link, entry))
    if (isAct(entry.kind) && acts[entry.kind].by === 'answer')
      await savePictures(tx, input, {subject: entrySubject, subjectId: entry.id, unitId, sealWith: deps.keys})
    await recomputeLink(tx, deps, link.id, reason)
  },
})

/**
 * Corrects the signature date of a referral letter that was signed on paper, and recalculates its deadlines.
 * @throws Refusal forbidden; conflict; invalid at `signedOn`
 */
export const signedDayCorrection = links.correction({
  async lock(tx, id, version) {
    const {link} = await lockUnchanged(tx, id, version)
    tx.require('edit', linkSubject, link)
    return link
  },
  async apply(tx, link, {signedOn, reason: typed}: Reasoned & {signedOn: Day}, {deps}) {
    const [paper] = await decisionsOf(tx.db, linkSubject, link.id)
    if (!paper || !(await penApproval(tx.db, tx.ability, paper))) throw conflict('link.problem.notByPen')
    const reason = (await letterRemarks.filter({db: tx.db, keys: deps.keys}, tx.ability, link.id)).mask(typed)
    await correctSignedDay(tx, deps, paper.id, signedOn, reason)
    const earlier = (await entriesOf(tx.db, [link.id])).findLast(
      ({kind, onDay}) => isAct(kind) && acts[kind].by === 'answer' && onDay < signedOn,
    )
    if (earlier) throw invalidField('signedOn', 'link.problem.afterNews', {day: earlier.onDay})
    await links.change(tx, link, {sentOn: signedOn}, 'corrected', {reason})
    await recomputeLink(tx, deps, link.id, reason)
    await archiveIssued(tx, deps, letterForm, link.id, {on: signedOn, reason, isSamePaper: true})
  },
})
