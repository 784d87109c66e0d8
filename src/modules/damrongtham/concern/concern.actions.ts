import type {Reader, Tx} from '#core'
import {invalid} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import type {Day} from '#thai'
import {buildFieldError} from '#web/fields'
import {matters} from '../matter/matter.store.ts'
import type {MatterTable} from '../matter/tables.ts'
import {type ConcernCorrection, parseConcernAnswer} from './concern.form.ts'
import {listMatterBars, listMatterRoleHolders, matterBars} from './concern.store.ts'
import {type BarTable, barAppliesTo, barsAllCentreStaff, isSameBar, type MatterBar} from './concern.ts'
import {detectMentionBars} from './mention.ts'

type Matter = Pick<MatterTable, 'id' | 'unitId'>

/**
 * Denies people access to a matter by adding access bars. A bar is skipped if the matter already has it, or if it would
 * leave no member of the centre's staff able to read the matter.
 * @returns whether any bar was added
 */
export async function addMatterBars(tx: Tx, {id, unitId}: Matter, requested: readonly MatterBar[]): Promise<boolean> {
  if (requested.length === 0) return false
  const holders = await listMatterRoleHolders(tx.db, tx.today)
  const existing: (MatterBar & {matterId: string})[] = await listMatterBars(tx.db, id)
  const before = existing.length
  for (const {post, agencyId, accountId, officialId, name, why} of requested) {
    const bar = {matterId: id, post, agencyId, accountId, officialId, name, why}
    const covers = (other: MatterBar) => isSameBar(other, bar) && (other.why !== 'mentioned' || why === 'mentioned')
    if (existing.some((other) => other.matterId === id && covers(other))) continue
    if (barsAllCentreStaff(holders, [...existing, bar]) && !barsAllCentreStaff(holders, existing)) continue
    await matterBars.add(tx, bar, why === 'mentioned' ? 'barred-by-text' : 'barred', {unitId})
    existing.push(bar)
  }
  return existing.length > before
}

/** Bars the people whom a new text mentions, except those whom the `former` text already mentioned. */
export async function barMentionedPeople(tx: Tx, matter: Matter, text: string, former = ''): Promise<void> {
  const holders = await listMatterRoleHolders(tx.db, tx.today)
  const known = detectMentionBars(former, holders)
  const found = detectMentionBars(text, holders).filter((bar) => !known.some((other) => isSameBar(other, bar)))
  await addMatterBars(tx, matter, found)
}

async function liftBars(tx: Tx, {unitId}: Matter, lifted: readonly BarTable[], reason: string | null): Promise<void> {
  for (const bar of lifted) await matterBars.remove(tx, bar, 'bar-lifted', {unitId, ...(reason && {reason})})
  if (lifted.length > 0) await invalidateAllAbilities(tx)
}

/**
 * Raises an alert about a matter. The head of HR can see alerts even without access to matters. If the head of HR is
 * barred from this matter, the alert is marked as concerning them, so that they cannot acknowledge it.
 */
export async function raiseMatterAlert(tx: Tx, {id, unitId}: Matter, key: string): Promise<void> {
  const existing = await listMatterBars(tx.db, id)
  const heads = (await listMatterRoleHolders(tx.db, tx.today)).filter(({role}) => role === 'hr-head')
  const concerns = heads.find((head) => existing.some((bar) => barAppliesTo(bar, head)))?.accountId ?? null
  matterBars.tell(tx, {matterId: id, unitId}, 'alerted', {alert: {key, concerns}})
}

export const isConfirmedBar = ({why}: MatterBar): boolean => why !== 'mentioned'

/**
 * Applies the staff's answer to the form question 'Whom does this matter concern?'. The people named in the answer are
 * barred from the matter, replacing the provisional bars on people detected in its text. The caller must record the
 * answer's date on the matter.
 */
export async function applyConcernAnswer(tx: Tx, matter: Matter, answer: readonly MatterBar[]): Promise<void> {
  const mentioned = (await listMatterBars(tx.db, matter.id)).filter((bar) => !isConfirmedBar(bar))
  const isConfirmed = (bar: MatterBar) => answer.some((other) => isSameBar(other, bar))
  // A confirmed bar is updated in place, so that the history does not show it as lifted.
  for (const bar of mentioned.filter(isConfirmed))
    await matterBars.change(tx, bar, {why: 'named'}, 'barred', {unitId: matter.unitId, after: {barredName: bar.name}})
  await liftBars(
    tx,
    matter,
    mentioned.filter((bar) => !isConfirmed(bar)),
    null,
  )
  await addMatterBars(tx, matter, answer)
}

/** Parses a correction of a matter's bars into the bars to lift, the bars to add, and validation problems. */
export async function parseConcernCorrection(db: Reader, day: Day, matter: Matter, input: Partial<ConcernCorrection>) {
  const {lifted: ids = [], reason} = input
  const existing = (await listMatterBars(db, matter.id)).filter(isConfirmedBar)
  const ticked = existing.filter((bar) => ids.includes(bar.id))
  const lifted = existing.filter((bar) => ticked.some((other) => isSameBar(other, bar)))
  const staying = existing.filter((bar) => !lifted.includes(bar))
  const answer = await parseConcernAnswer({db, provinceId: matter.unitId, day}, input, staying)
  const isEmpty = answer.bars === null && existing.length === 0
  const problems = [
    ...(ids.every((id) => ticked.some((bar) => bar.id === id))
      ? []
      : [buildFieldError('lifted', 'form.choiceUnknown')]),
    ...answer.problems,
    ...(isEmpty ? [buildFieldError('named', 'concern.problem.unanswered')] : []),
    ...(lifted.length > 0 && reason === null ? [buildFieldError('reason', 'concern.problem.why')] : []),
  ]
  return {lifted, answer, problems}
}

/** Adds bars, and lifts others with a reason. @throws Refusal not-found; forbidden; conflict; invalid */
export async function correctMatterBars(tx: Tx, id: string, input: ConcernCorrection, version: number): Promise<void> {
  const matter = await matters.lockForUpdate(tx, id, 'edit', version)
  const {lifted, answer, problems} = await parseConcernCorrection(tx.db, tx.today, matter, input)
  if (problems.length > 0) throw invalid(problems)
  await liftBars(tx, matter, lifted, input.reason)
  await applyConcernAnswer(tx, matter, answer.bars ?? [])
  // `centreOnly` hides a matter from users outside the centre, and triage normally clears the flag. A matter that was
  // merged or closed before triage will never be triaged, so its flag is cleared here.
  const unsorted = matter.state === 'new' ? matter.centreOnly : null
  await matters.change(tx, matter, {concernAskedOn: tx.today, centreOnly: unsorted}, 'concern-answered')
}
