// Masks protected names, such as a complainant's, in the comments and reasons that users enter on an approval request.
import type {Ability, Deps, Reader, Translate, Tx} from '#core'
import {redactionMark} from '#thai'
import {listDecisionSteps} from './decision.store.ts'
import {loadApprovalKinds} from './decision.ts'
import type {DecisionTable} from './tables.ts'

type Source = Pick<Deps, 'keys' | 'modules'> & {db: Reader}

/**
 * Loads the filter that masks protected names, such as a complainant's, in the comments on an approval request. Returns
 * undefined if this type of request has no protected names.
 */
export async function loadApprovalCommentRedactor(
  source: Source,
  ability: Ability,
  {matter, subjectId}: DecisionTable,
) {
  return (await loadApprovalKinds(source.modules)).get(matter)?.remarks?.filter(source, ability, subjectId)
}

/**
 * Masks protected names, such as a complainant's, in a reason before it is written to the audit trail. If the user may
 * not see those names, the whole reason is hidden. Otherwise the user could type a guessed name and check in the trail
 * whether it was masked.
 */
export async function maskRequestReason(tx: Tx, deps: Deps, decision: DecisionTable, reason: string): Promise<string> {
  const filter = await loadApprovalCommentRedactor({...deps, db: tx.db}, tx.ability, decision)
  if (!filter) return reason
  return filter.mayRead ? filter.mask(reason) : redactionMark
}

/** Returns the steps for display. Comments are masked again, because earlier releases stored them as typed. */
export async function loadRedactedApprovalSteps(
  source: Source,
  ability: Ability,
  decision: DecisionTable,
  t: Translate,
) {
  const steps = await listDecisionSteps(source.db, decision.id)
  const filter = steps.some(({words}) => words) && (await loadApprovalCommentRedactor(source, ability, decision))
  if (!filter) return steps
  const shown = (comment: string) => (filter.mayRead ? filter.mask(comment) : t('decision.form.wordsWithheld'))
  return steps.map((step) => ({...step, words: step.words && shown(step.words)}))
}
