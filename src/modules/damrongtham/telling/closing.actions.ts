import type {Deps, Reasoned, Tx} from '#core'
import {conflict, invalid, type Problem} from '#lib'
import type {Day} from '#thai'
import {addBars, raiseAlert} from '../concern/concern.actions.ts'
import {barsOf} from '../concern/concern.store.ts'
import {drops} from '../consumer/consumer.ts'
import {disputeAwaits} from '../consumer/under-way.ts'
import {takeFromCommittees} from '../field/taking-back.ts'
import {passLeadOn} from '../joining/joining.actions.ts'
import {addNote} from '../matter/matter.actions.ts'
import {matters} from '../matter/matter.store.ts'
import {matterSubject, type Outcome} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {recordStandings, validateActDay} from '../report/standing.store.ts'
import {lapseResultsOf, problemIf, redactFor, replyChannelsOf, wasTold, writeTelling} from './telling.actions.ts'
import type {Closing} from './telling.fields.ts'
import {resultOf} from './telling.store.ts'
import {closedBy, endsOf, type TellingChannel, thai, whyOnlyWithdrawn} from './telling.ts'

export type Ending = {outcome: Outcome; words: string | null; elsewhere: string | null; closedOn?: Day | null}

const needsNoText = (outcome: Outcome, hasResult: boolean) =>
  outcome === 'withdrawn' || (hasResult && (outcome === 'solved' || outcome === 'advised'))

export const endingProblems = ({outcome, words: text, elsewhere}: Ending, hasResult: boolean): Problem[] => [
  ...problemIf('words', 'closing.problem.why', text === null && !needsNoText(outcome, hasResult)),
  ...problemIf(
    'elsewhere',
    'closing.problem.where',
    elsewhere === null && ['not-solved', 'referred'].includes(outcome),
  ),
]

/**
 * Validates the closing form and closes the matter with the chosen outcome.
 * @throws Refusal not-found; forbidden; conflict; invalid
 */
export async function closeMatter(tx: Tx, deps: Deps, id: string, input: Closing) {
  const matter = await matters.lockForUpdate(tx, id, 'edit', input.version)
  tx.require(closedBy(matter), matterSubject, matter)
  const ends = endsOf(matter)
  if (!ends.includes(input.outcome))
    throw conflict(
      `closing.problem.${ends.length === 0 ? 'ended' : matter.state === 'new' ? 'unsorted' : whyOnlyWithdrawn(matter)}`,
    )
  const isMediated = ['invitation', 'record', 'agreement'].includes((await disputeAwaits(tx.db, id)) ?? '')
  const {closedOn} = input
  const problems = [
    ...problemIf(
      'closedOn',
      'telling.problem.day',
      !!closedOn && (closedOn > tx.today || closedOn < matter.receivedOn),
    ),
    // A dispute that mediation did not settle must go to the sub-committee, so it cannot be closed as unsolved.
    ...problemIf('outcome', 'closing.problem.mediated', isMediated && input.outcome === 'not-solved'),
    ...endingProblems(input, (await resultOf(tx.db, id)) !== undefined),
  ]
  if (problems.length > 0) throw invalid(problems)
  // The public page shows the closing text from now on, so a petitioner who uses that page counts as notified.
  await end(tx, deps, matter, input, (await replyChannelsOf(deps, tx.db, matter)).includes('page') ? 'page' : null)
}

/**
 * Closes a matter that the caller has locked. If `channel` is set, a new result is also recorded as a notification to
 * the petitioner.
 */
export async function end(
  tx: Tx,
  deps: Deps,
  matter: MatterTable,
  ending: Ending,
  channel: TellingChannel | null,
  more: {reason?: string} = {},
) {
  const {outcome, elsewhere} = ending
  const closedOn = ending.closedOn ?? tx.today
  const text = [ending.words, elsewhere && `${thai('closing.goTo')} ${elsewhere}`].filter(Boolean).join('\n')
  const own = await redactFor(tx, deps, matter, text)
  // Closing detaches a joined matter from its lead. It still concerns the same people, so the access bars are copied.
  if (matter.state === 'joined') await addBars(tx, matter, await barsOf(tx.db, matter.id))
  if ((outcome === 'withdrawn' || outcome === 'mistaken') && matter.state !== 'joined')
    await passLeadOn(tx, deps.keys, matter, closedOn)
  await matters.change(tx, matter, {state: 'closed', outcome, closedOn, joinedToId: null}, 'closed', more)
  if (drops.includes(outcome)) await takeFromCommittees(tx, matter.id)
  if (text === '') return
  const result = await resultOf(tx.db, matter.id)
  if (result && (await wasTold(tx.db, matter.id, own))) return
  const isNews = !needsNoText(outcome, result !== undefined)
  if (result && isNews) await lapseResultsOf(tx, matter.id)
  // A notification on the public page cannot be backdated, because it appears only once it is entered.
  const toldOn = channel === 'page' ? tx.today : closedOn
  if (channel && isNews)
    await writeTelling(tx, deps, matter, {what: 'result', way: channel, onDay: toldOn, words: text})
  else await addNote(tx, deps, matter, {kind: 'closed', onDay: closedOn, words: own})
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
  const problems = await validateActDay(tx, matter, 'reopenedOn', onDay)
  if (problems.length > 0) throw invalid(problems)
  await lapseResultsOf(tx, id)
  await addNote(tx, deps, matter, {kind: 'reopened', onDay, words: input.words})
  await matters.change(tx, matter, {state: 'ours', outcome: null, closedOn: null}, 'reopened')
  await recordStandings(tx, [id], onDay)
}

/** Ends a matter that should never have been entered. It keeps its number. @throws Refusal not-found; forbidden; conflict */
export const matterWithdrawal = matters.withdrawal({
  action: 'settle',
  async apply(tx, matter, {reason}: Reasoned, {deps}) {
    if (matter.outcome === 'mistaken') throw conflict('centreCorrection.problem.withdrawn')
    await end(tx, deps, matter, {outcome: 'mistaken', words: null, elsewhere: null}, null, {reason})
    await raiseAlert(tx, matter, 'concern.alert.withdrawn')
  },
})
