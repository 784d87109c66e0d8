// An entry of a link is corrected or withdrawn, and the link's state and days are worked out anew from the others.
import {assertUnchanged, type Deps, type Tx} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {filesOfRecord} from '#services/files'
import {paperEntriesOf} from '#services/from-paper'
import {savePictures} from '../field/pictures.ts'
import {noteMistake} from '../matter/matter.actions.ts'
import {isOpen} from '../matter/matter.ts'
import {thai} from '../telling/telling.ts'
import {linkClock} from './clock.ts'
import {asSent, courseOf} from './course.ts'
import {acts, isAct, slipsOf} from './entry.ts'
import {followAgencies} from './follow.ts'
import type {EntryCorrection} from './link.fields.ts'
import {entries, entriesOf, links, linksOf} from './link.store.ts'
import {entrySubject, isEarlierLetter, isLive, isSameBody, linkSubject} from './link.ts'
import {enter, lockLink, recalled, restand} from './lock.ts'
import type {EntryTable, LinkTable} from './tables.ts'

type Locked = Awaited<ReturnType<typeof lockLink>>

async function lockEntry(tx: Tx, {id, linkId}: EntryTable, action: 'correct' | 'withdraw', version: number) {
  const {link, matter} = await lockLink(tx, linkId)
  const all = await entriesOf(tx.db, [linkId])
  const entry = all.find((each) => each.id === id)
  if (!entry) throw notFound()
  if (!slipsOf(tx.ability, link, entry, all)[action]) throw forbidden()
  assertUnchanged({version: link.version}, version)
  return {link, matter, entry}
}

const described = ({agencyName}: LinkTable, {kind, onDay: day, words: text}: EntryTable) =>
  `${agencyName} · ${thai(`link.kind.${kind}`)} · ${thai('centreSlip.day', {day})}\n${text ?? ''}`.trim()

async function removeEntry(tx: Tx, deps: Deps, {link, matter}: Locked, entry: EntryTable, reason?: string) {
  const files = await filesOfRecord(tx.db, entrySubject, entry.id)
  if (entry.words || files.length > 0) await noteMistake(tx, deps, matter, described(link, entry), files)
  await entries.remove(tx, entry, 'entry-withdrawn', {unitId: link.unitId, ...(reason && {reason})})
}

/** @throws Refusal conflict: it would be a second open letter to the same body */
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
    throw conflict('centreSlip.problem.twice')
  await links.change(tx, link, {...course, ...(isRevived && {past: 0})}, 'recomputed')
  if (isLive(course) && !isOpen(matter))
    await enter(tx, await links.locked(tx, id, null), {kind: 'matter-ended'}, {state: 'ended'})
  await restand(tx, matter.id)
  await followAgencies(tx)
}

/** @throws Refusal not-found; forbidden; conflict */
export async function withdrawEntry(tx: Tx, deps: Deps, row: EntryTable, reason: string, version: number) {
  const {link, matter, entry} = await lockEntry(tx, row, 'withdraw', version)
  if (entry.kind.startsWith('matter-') && !isOpen(matter)) throw conflict('centreSlip.problem.closed')
  await removeEntry(tx, deps, {link, matter}, entry, reason)
  if (entry.kind === 'disclosed')
    await links.change(tx, link, {informant: 'blank', ...(await recalled(tx, link))}, 'corrected', {reason})
  await recomputeLink(tx, deps, link.id, reason)
}

/** A day that is null stays as it is. @throws Refusal not-found; forbidden; conflict; invalid at `files` */
export async function correctEntry(tx: Tx, deps: Deps, row: EntryTable, input: EntryCorrection): Promise<void> {
  const {link, matter, entry} = await lockEntry(tx, row, 'correct', input.version)
  const {unitId} = link
  const {words: text, letter, reason} = input
  const changes = {words: text, letter, onDay: input.onDay ?? entry.onDay, dueOn: input.dueOn ?? entry.dueOn}
  await entries.change(tx, entry, changes, 'entry-corrected', {unitId, reason})
  if (entry.words && entry.words !== text) await noteMistake(tx, deps, matter, described(link, entry))
  if (isAct(entry.kind) && acts[entry.kind].by === 'answer')
    await savePictures(tx, input, {subject: entrySubject, subjectId: entry.id, unitId, sealWith: deps.keys})
  await recomputeLink(tx, deps, link.id, reason)
}
