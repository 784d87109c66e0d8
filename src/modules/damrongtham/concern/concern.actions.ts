import type {Reader, Tx} from '#core'
import {invalid} from '#lib'
import {renewAbilities} from '#services/accounts'
import type {Day} from '#thai'
import {problemAt} from '#web/fields'
import {matters} from '../matter/matter.store.ts'
import type {MatterTable} from '../matter/tables.ts'
import {type ConcernCorrection, readConcern} from './concern.form.ts'
import {bars, barsOf, holdersOn} from './concern.store.ts'
import {type Bar, type BarTable, isSameBar, leavesNobody, stops} from './concern.ts'
import {mentionedIn} from './mention.ts'

type Matter = Pick<MatterTable, 'id' | 'unitId'>

/**
 * Bars people from a matter. It skips bars that the matter already has, and any that would exclude the last of the
 * centre's staff.
 * @returns whether any bar was added
 */
export async function addBars(tx: Tx, {id, unitId}: Matter, wanted: readonly Bar[]): Promise<boolean> {
  if (wanted.length === 0) return false
  const holders = await holdersOn(tx.db, tx.today)
  const standing: (Bar & {matterId: string})[] = await barsOf(tx.db, id)
  const before = standing.length
  for (const {post, agencyId, accountId, officialId, name, why} of wanted) {
    const bar = {matterId: id, post, agencyId, accountId, officialId, name, why}
    const covers = (other: Bar) => isSameBar(other, bar) && (other.why !== 'mentioned' || why === 'mentioned')
    if (standing.some((other) => other.matterId === id && covers(other))) continue
    if (leavesNobody(holders, [...standing, bar]) && !leavesNobody(holders, standing)) continue
    await bars.add(tx, bar, why === 'mentioned' ? 'barred-by-text' : 'barred', {unitId})
    standing.push(bar)
  }
  return standing.length > before
}

/** Bars the people whom a new text mentions, except those whom the `former` text already mentioned. */
export async function barMentioned(tx: Tx, matter: Matter, text: string, former = ''): Promise<void> {
  const holders = await holdersOn(tx.db, tx.today)
  const known = mentionedIn(former, holders)
  const found = mentionedIn(text, holders).filter((bar) => !known.some((other) => isSameBar(other, bar)))
  await addBars(tx, matter, found)
}

async function lift(tx: Tx, {unitId}: Matter, lifted: readonly BarTable[], reason: string | null): Promise<void> {
  for (const bar of lifted) await bars.remove(tx, bar, 'bar-lifted', {unitId, ...(reason && {reason})})
  if (lifted.length > 0) await renewAbilities(tx)
}

/**
 * Raises an alert about a matter. The head of HR sees alerts without reading matters, so a barred head of HR is marked
 * as concerned and cannot acknowledge it.
 */
export async function raiseAlert(tx: Tx, {id, unitId}: Matter, key: string): Promise<void> {
  const standing = await barsOf(tx.db, id)
  const heads = (await holdersOn(tx.db, tx.today)).filter(({role}) => role === 'hr-head')
  const concerns = heads.find((head) => standing.some((bar) => stops(bar, head)))?.accountId ?? null
  bars.tell(tx, {matterId: id, unitId}, 'alerted', {alert: {key, concerns}})
}

export const isSettled = ({why}: Bar): boolean => why !== 'mentioned'

/**
 * Replaces the bars that were detected in the text with those from the centre's answer on whom the matter concerns. The
 * caller must record the answer's date on the matter.
 */
export async function answerConcern(tx: Tx, matter: Matter, answer: readonly Bar[]): Promise<void> {
  const mentioned = (await barsOf(tx.db, matter.id)).filter((bar) => !isSettled(bar))
  const isConfirmed = (bar: Bar) => answer.some((other) => isSameBar(other, bar))
  // A confirmed bar is updated in place, so that the history does not show it as lifted.
  for (const bar of mentioned.filter(isConfirmed))
    await bars.change(tx, bar, {why: 'named'}, 'barred', {unitId: matter.unitId, after: {barredName: bar.name}})
  await lift(
    tx,
    matter,
    mentioned.filter((bar) => !isConfirmed(bar)),
    null,
  )
  await addBars(tx, matter, answer)
}

/** Parses a correction of a matter's bars into the bars to lift, the bars to add, and validation problems. */
export async function readCorrection(db: Reader, day: Day, matter: Matter, input: Partial<ConcernCorrection>) {
  const {lifted: ids = [], reason} = input
  const standing = (await barsOf(db, matter.id)).filter(isSettled)
  const ticked = standing.filter((bar) => ids.includes(bar.id))
  const lifted = standing.filter((bar) => ticked.some((other) => isSameBar(other, bar)))
  const staying = standing.filter((bar) => !lifted.includes(bar))
  const answer = await readConcern({db, provinceId: matter.unitId, day}, input, staying)
  const isEmpty = answer.bars === null && standing.length === 0
  const problems = [
    ...(ids.every((id) => ticked.some((bar) => bar.id === id)) ? [] : [problemAt('lifted', 'form.choiceUnknown')]),
    ...answer.problems,
    ...(isEmpty ? [problemAt('named', 'concern.problem.unanswered')] : []),
    ...(lifted.length > 0 && reason === null ? [problemAt('reason', 'concern.problem.why')] : []),
  ]
  return {lifted, answer, problems}
}

/** Adds bars, and lifts others with a reason. @throws Refusal not-found; forbidden; conflict; invalid */
export async function correctConcern(tx: Tx, id: string, input: ConcernCorrection, version: number): Promise<void> {
  const matter = await matters.lockForUpdate(tx, id, 'edit', version)
  const {lifted, answer, problems} = await readCorrection(tx.db, tx.today, matter, input)
  if (problems.length > 0) throw invalid(problems)
  await lift(tx, matter, lifted, input.reason)
  await answerConcern(tx, matter, answer.bars ?? [])
  // `centreOnly` lasts until triage. It is cleared here for a matter that was merged or closed without triage, because
  // none will follow.
  const unsorted = matter.state === 'new' ? matter.centreOnly : null
  await matters.change(tx, matter, {concernAskedOn: tx.today, centreOnly: unsorted}, 'concern-answered')
}
