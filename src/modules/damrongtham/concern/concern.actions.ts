import {z} from 'zod'
import type {Tx} from '#core'
import {renewAbilities} from '#services/accounts'
import type {State} from '#web'
import {choices, optionalText, problemAt, readForm} from '#web/fields'
import {matters} from '../matter/matter.store.ts'
import type {MatterTable} from '../matter/tables.ts'
import {readConcern} from './concern.form.ts'
import {bars, barsOf, holdersOn} from './concern.store.ts'
import {type Bar, type BarTable, isSameBar, leavesNobody} from './concern.ts'
import {mentionedIn} from './mention.ts'

type Matter = Pick<MatterTable, 'id' | 'unitId'>

/**
 * Adds those that the matter itself lacks, but none that would shut out the last of the centre's people.
 * @returns whether there was a new one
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

/** Shuts out whom a new text mentions, unless the text that it replaces did so too. */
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

export const isSettled = ({why}: Bar): boolean => why !== 'mentioned'

/** The centre's answer takes the place of what was found in the text. The caller notes the day on the matter. */
export async function answerConcern(tx: Tx, matter: Matter, answer: readonly Bar[]): Promise<void> {
  const mentioned = (await barsOf(tx.db, matter.id)).filter((bar) => !isSettled(bar))
  const isConfirmed = (bar: Bar) => answer.some((other) => isSameBar(other, bar))
  // one that is confirmed was never lifted, and the history should not say so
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

/** Adds bars, and lifts others with a reason. @throws Refusal not-found; forbidden; conflict; invalid */
export async function correctConcern(tx: Tx, id: string, body: State['body']): Promise<void> {
  const matter = await matters.lockForUpdate(tx, id, 'edit', Number(body.version))
  const standing = (await barsOf(tx.db, id)).filter(isSettled)
  const ticked = standing.filter((bar) => [body.lifted].flat().includes(bar.id))
  const lifted = standing.filter((bar) => ticked.some((other) => isSameBar(other, bar)))
  const staying = standing.filter((bar) => !lifted.includes(bar))
  const answer = await readConcern({db: tx.db, provinceId: matter.unitId, day: tx.today}, body, staying)
  const isEmpty = answer.bars === null && standing.length === 0
  const {reason} = readForm(
    z.object({lifted: choices(standing.map((bar) => bar.id)), reason: optionalText(500)}),
    body,
    [
      ...answer.problems,
      ...(isEmpty && answer.problems.length === 0 ? [problemAt('named', 'concern.problem.unanswered')] : []),
      ...(lifted.length > 0 && !String(body.reason ?? '').trim() ? [problemAt('reason', 'concern.problem.why')] : []),
    ],
  )
  await lift(tx, matter, lifted, reason)
  await answerConcern(tx, matter, answer.bars ?? [])
  // one that was joined or closed unsorted is not sorted any more
  const unsorted = matter.state === 'new' ? matter.centreOnly : null
  await matters.change(tx, matter, {concernAskedOn: tx.today, centreOnly: unsorted}, 'concern-answered')
}
