import type {Reader, Tx} from '#core'
import {invalid} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import type {Day} from '#thai'
import {buildFieldError} from '#web/fields'
import {matters} from '../matter/matter.store.ts'
import type {MatterTable} from '../matter/tables.ts'
import {type AccessBarCorrectionInput, parsePeopleConcernedForm} from './concern.form.ts'
import {listMatterAccessExclusions, listMatterRoleHolders, matterAccessBarWriter} from './concern.store.ts'
import {
  areAllCentreStaffBarred,
  isRoleHolderBarredBy,
  isSameAccessBar,
  type MatterAccessBar,
  type MatterAccessBarTable,
} from './concern.ts'
import {buildAccessBarsFromMentions} from './mention.ts'

type Matter = Pick<MatterTable, 'id' | 'unitId'>

/**
 * Denies people access to a matter by adding access bars. A bar is skipped if the matter already has it, or if it would
 * leave no member of the centre's staff able to read the matter.
 * @returns whether any bar was added
 */
export async function barPeopleFromMatter(
  tx: Tx,
  {id, unitId}: Matter,
  requested: readonly MatterAccessBar[],
): Promise<boolean> {
  if (requested.length === 0) return false
  const holders = await listMatterRoleHolders(tx.db, tx.today)
  const existing: (MatterAccessBar & {matterId: string})[] = await listMatterAccessExclusions(tx.db, id)
  const before = existing.length
  for (const {post, agencyId, accountId, officialId, name, why} of requested) {
    const bar = {matterId: id, post, agencyId, accountId, officialId, name, why}
    const covers = (other: MatterAccessBar) =>
      isSameAccessBar(other, bar) && (other.why !== 'mentioned' || why === 'mentioned')
    if (existing.some((other) => other.matterId === id && covers(other))) continue
    if (areAllCentreStaffBarred(holders, [...existing, bar]) && !areAllCentreStaffBarred(holders, existing)) continue
    await matterAccessBarWriter.add(tx, bar, why === 'mentioned' ? 'barred-by-text' : 'barred', {unitId})
    existing.push(bar)
  }
  return existing.length > before
}

/**
 * Blocks access to a matter for the role holders whom `text` mentions. When a text is edited, pass its old version as
 * `former`, so that only newly mentioned people are blocked.
 */
export async function barMentionedPeople(tx: Tx, matter: Matter, text: string, former = ''): Promise<void> {
  const holders = await listMatterRoleHolders(tx.db, tx.today)
  const known = buildAccessBarsFromMentions(former, holders)
  const found = buildAccessBarsFromMentions(text, holders).filter(
    (bar) => !known.some((other) => isSameAccessBar(other, bar)),
  )
  await barPeopleFromMatter(tx, matter, found)
}

async function liftBars(
  tx: Tx,
  {unitId}: Matter,
  lifted: readonly MatterAccessBarTable[],
  reason: string | null,
): Promise<void> {
  for (const bar of lifted) await matterAccessBarWriter.remove(tx, bar, 'bar-lifted', {unitId, ...(reason && {reason})})
  if (lifted.length > 0) await invalidateAllAbilities(tx)
}

/**
 * Raises an alert about a matter. The head of HR can see alerts even without access to matters. If the head of HR is
 * barred from this matter, the alert is marked as concerning them, so that they cannot acknowledge it.
 */
export async function raiseMatterAlert(tx: Tx, {id, unitId}: Matter, key: string): Promise<void> {
  const existing = await listMatterAccessExclusions(tx.db, id)
  const heads = (await listMatterRoleHolders(tx.db, tx.today)).filter(({role}) => role === 'hr-head')
  const concerns = heads.find((head) => existing.some((bar) => isRoleHolderBarredBy(bar, head)))?.accountId ?? null
  matterAccessBarWriter.tell(tx, {matterId: id, unitId}, 'alerted', {alert: {key, concerns}})
}

export const isConfirmedAccessExclusion = ({why}: MatterAccessBar): boolean => why !== 'mentioned'

/**
 * Applies the staff's answer to the form question 'Whom does this matter concern?'. The people named in the answer are
 * barred from the matter, replacing the provisional bars on people detected in its text. The caller must record the
 * answer's date on the matter.
 */
export async function barPeopleInvolvedInMatter(
  tx: Tx,
  matter: Matter,
  answer: readonly MatterAccessBar[],
): Promise<void> {
  const mentioned = (await listMatterAccessExclusions(tx.db, matter.id)).filter(
    (bar) => !isConfirmedAccessExclusion(bar),
  )
  const isConfirmed = (bar: MatterAccessBar) => answer.some((other) => isSameAccessBar(other, bar))
  // People mentioned in the matter's text were barred from it provisionally. If the answer confirms such a bar, update
  // its row. Replacing it would make the history show that the bar was lifted.
  for (const bar of mentioned.filter(isConfirmed))
    await matterAccessBarWriter.change(tx, bar, {why: 'named'}, 'barred', {
      unitId: matter.unitId,
      after: {barredName: bar.name},
    })
  await liftBars(
    tx,
    matter,
    mentioned.filter((bar) => !isConfirmed(bar)),
    null,
  )
  await barPeopleFromMatter(tx, matter, answer)
}

/** Parses a correction of a matter's bars into the bars to lift, the bars to add, and validation problems. */
export async function parseAccessBarCorrection(
  db: Reader,
  day: Day,
  matter: Matter,
  input: Partial<AccessBarCorrectionInput>,
) {
  const {lifted: ids = [], reason} = input
  const existing = (await listMatterAccessExclusions(db, matter.id)).filter(isConfirmedAccessExclusion)
  const ticked = existing.filter((bar) => ids.includes(bar.id))
  const lifted = existing.filter((bar) => ticked.some((other) => isSameAccessBar(other, bar)))
  const staying = existing.filter((bar) => !lifted.includes(bar))
  const answer = await parsePeopleConcernedForm({db, provinceId: matter.unitId, day}, input, staying)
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

/**
 * Updates who is barred from accessing a matter. Removing someone's bar requires a reason.
 * @throws Refusal not-found; forbidden; conflict; invalid
 */
export async function correctPeopleBarredFromMatter(
  tx: Tx,
  id: string,
  input: AccessBarCorrectionInput,
  version: number,
): Promise<void> {
  const matter = await matters.lockForUpdate(tx, id, 'edit', version)
  const {lifted, answer, problems} = await parseAccessBarCorrection(tx.db, tx.today, matter, input)
  if (problems.length > 0) throw invalid(problems)
  await liftBars(tx, matter, lifted, input.reason)
  await barPeopleInvolvedInMatter(tx, matter, answer.bars ?? [])
  // `centreOnly` hides a matter from users outside the centre, and triage normally clears the flag. A matter that was
  // merged or closed before triage will never be triaged, so its flag is cleared here.
  const unsorted = matter.state === 'new' ? matter.centreOnly : null
  await matters.change(tx, matter, {concernAskedOn: tx.today, centreOnly: unsorted}, 'concern-answered')
}
