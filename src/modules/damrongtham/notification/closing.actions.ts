import type {Deps, ReasonOnlyInput, Tx} from '#core'
import {conflict, invalid, type Problem} from '#lib'
import type {Day} from '#thai'
import {barPeopleFromMatter, raiseMatterAlert} from '../concern/concern.actions.ts'
import {listMatterAccessExclusions} from '../concern/concern.store.ts'
import {disputeEndingOutcomes} from '../consumer/consumer.ts'
import {loadNextDisputeStep} from '../consumer/under-way.ts'
import {withdrawMatterFromCommittees} from '../field/committee-withdrawal.ts'
import {chooseNewMainJoinedMatter} from '../joining/joining.actions.ts'
import {addMatterNote} from '../matter/matter.actions.ts'
import {listMatterDateProblems} from '../matter/matter.invariants.ts'
import {matters} from '../matter/matter.store.ts'
import {type MatterOutcome, matterSubject} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {updateMatterTimelines, validateMatterActionDate} from '../report/timeline.store.ts'
import {
  fieldErrorIf,
  listPetitionerChannels,
  redactOtherPetitioners,
  savePetitionerNotification,
  voidMatterResultNotifications,
  wasPetitionerNotified,
} from './notification.actions.ts'
import type {MatterClosingInput} from './notification.fields.ts'
import {findResultNotification} from './notification.store.ts'
import {
  getClosingRestrictionMessageKey,
  listClosingOutcomes,
  matterClosingPermission,
  type PetitionerChannel,
  translateToThai,
} from './notification.ts'

export type MatterClosureDetails = {
  outcome: MatterOutcome
  words: string | null
  elsewhere: string | null
  closedOn?: Day | null
  /** Who signs the letter, if the petitioner is notified by letter. */
  signer?: string | null | undefined
}

const needsNoText = (outcome: MatterOutcome, hasResult: boolean) =>
  outcome === 'withdrawn' || (hasResult && (outcome === 'solved' || outcome === 'advised'))

export const validateMatterClosureDetails = (
  {outcome, words: text, elsewhere}: MatterClosureDetails,
  hasResult: boolean,
): Problem[] => [
  ...fieldErrorIf('words', 'closing.problem.why', text === null && !needsNoText(outcome, hasResult)),
  ...fieldErrorIf(
    'elsewhere',
    'closing.problem.where',
    elsewhere === null && ['not-solved', 'referred'].includes(outcome),
  ),
]

/**
 * Validates the closing form and closes the matter with the chosen outcome.
 * @throws Refusal not-found; forbidden; conflict; invalid
 */
export async function closeMatter(tx: Tx, deps: Deps, id: string, input: MatterClosingInput) {
  const matter = await matters.lockForUpdate(tx, id, 'edit', input.version)
  tx.require(matterClosingPermission(matter), matterSubject, matter)
  const ends = listClosingOutcomes(matter)
  if (!ends.includes(input.outcome))
    throw conflict(
      `closing.problem.${ends.length === 0 ? 'ended' : matter.state === 'new' ? 'unsorted' : getClosingRestrictionMessageKey(matter)}`,
    )
  const isMediated = ['invitation', 'record', 'agreement'].includes((await loadNextDisputeStep(tx.db, id)) ?? '')
  const {closedOn} = input
  const problems = [
    ...fieldErrorIf('closedOn', 'telling.problem.day', !!closedOn && closedOn > tx.today),
    ...(await listMatterDateProblems(tx, id, {closedOn: closedOn ?? tx.today})),
    // A consumer dispute that has been through mediation cannot be closed as 'not solved'. If the mediation failed, the
    // dispute must go to the sub-committee instead.
    ...fieldErrorIf('outcome', 'closing.problem.mediated', isMediated && input.outcome === 'not-solved'),
    ...validateMatterClosureDetails(input, (await findResultNotification(tx.db, id)) !== undefined),
  ]
  if (problems.length > 0) throw invalid(problems)
  // Petitioners can follow their matter on a public tracking page, which shows the closing text at once. If the
  // petitioner chose that page as the reply channel, closing the matter also counts as notifying them.
  await closeLockedMatter(
    tx,
    deps,
    matter,
    input,
    (await listPetitionerChannels(deps, tx.db, matter)).includes('page') ? 'page' : null,
  )
}

/**
 * Closes a matter (petition), which the caller must have locked. If `channel` is set and the result is new, also
 * records that the petitioner was told of it through that channel.
 */
export async function closeLockedMatter(
  tx: Tx,
  deps: Deps,
  matter: MatterTable,
  ending: MatterClosureDetails,
  channel: PetitionerChannel | null,
  more: {reason?: string} = {},
) {
  const {outcome, elsewhere, signer} = ending
  const closedOn = ending.closedOn ?? tx.today
  const text = [ending.words, elsewhere && `${translateToThai('closing.goTo')} ${elsewhere}`].filter(Boolean).join('\n')
  const redacted = await redactOtherPetitioners(tx, deps, matter, text)
  // A joined matter shares the access bars of its group, but closing takes it out of the group. Copy those bars onto
  // the matter, so that the same people stay excluded.
  if (matter.state === 'joined')
    await barPeopleFromMatter(tx, matter, await listMatterAccessExclusions(tx.db, matter.id))
  if ((outcome === 'withdrawn' || outcome === 'mistaken') && matter.state !== 'joined')
    await chooseNewMainJoinedMatter(tx, deps.keys, matter, closedOn)
  await matters.change(tx, matter, {state: 'closed', outcome, closedOn, joinedToId: null}, 'closed', more)
  if (disputeEndingOutcomes.includes(outcome)) await withdrawMatterFromCommittees(tx, matter.id)
  if (text === '') return
  const result = await findResultNotification(tx.db, matter.id)
  if (result && (await wasPetitionerNotified(tx.db, matter.id, redacted))) return
  const isNews = !needsNoText(outcome, result !== undefined)
  if (result && isNews) await voidMatterResultNotifications(tx, matter.id)
  // A notification on the public page cannot be backdated, because it appears only once it is entered.
  const toldOn = channel === 'page' ? tx.today : closedOn
  if (channel && isNews)
    await savePetitionerNotification(tx, deps, matter, {
      what: 'result',
      way: channel,
      onDay: toldOn,
      words: text,
      signer,
    })
  else await addMatterNote(tx, deps, matter, {kind: 'closed', onDay: closedOn, words: redacted})
}

/**
 * Reopens a closed matter and voids the result that the petitioner was given.
 * @throws Refusal not-found; forbidden; conflict
 */
export async function reopenMatter(
  tx: Tx,
  deps: Deps,
  id: string,
  input: {words: string; reopenedOn: Day | null; version: number},
) {
  const matter = await matters.lockForUpdate(tx, id, 'settle', input.version)
  if (matter.state !== 'closed') throw conflict('reopening.problem.open')
  const onDay = input.reopenedOn ?? tx.today
  const problems = await validateMatterActionDate(tx, matter, 'reopenedOn', onDay)
  if (problems.length > 0) throw invalid(problems)
  await voidMatterResultNotifications(tx, id)
  await addMatterNote(tx, deps, matter, {kind: 'reopened', onDay, words: input.words})
  await matters.change(tx, matter, {state: 'ours', outcome: null, closedOn: null}, 'reopened')
  await updateMatterTimelines(tx, [id], onDay)
}

/** Ends a matter that should never have been entered. It keeps its number. @throws Refusal not-found; forbidden; conflict */
export const matterWithdrawal = matters.withdrawal({
  action: 'settle',
  async apply(tx, matter, {reason}: ReasonOnlyInput, {deps}) {
    if (matter.outcome === 'mistaken') throw conflict('centreCorrection.problem.withdrawn')
    await closeLockedMatter(tx, deps, matter, {outcome: 'mistaken', words: null, elsewhere: null}, null, {reason})
    await raiseMatterAlert(tx, matter, 'concern.alert.withdrawn')
  },
})
