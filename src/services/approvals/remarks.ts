// Keeps sealed names out of the comments and reasons that are typed on a request.
import type {Ability, Deps, Reader, Translate, Tx} from '#core'
import {hiddenMark} from '#thai'
import {stepsOf} from './decision.store.ts'
import {approvalKinds} from './decision.ts'
import type {DecisionTable} from './tables.ts'

type Source = Pick<Deps, 'keys' | 'modules'> & {db: Reader}

/**
 * Loads the filter that masks sealed names in a request's comments. Returns undefined if the request type has no sealed
 * names.
 */
export async function remarkFilterOf(source: Source, ability: Ability, {matter, subjectId}: DecisionTable) {
  return (await approvalKinds(source.modules)).get(matter)?.remarks?.filter(source, ability, subjectId)
}

/**
 * Masks sealed names in a reason before it enters the audit trail. If the user may not reveal the names, the whole
 * reason is hidden, because reading the masked text in the trail would confirm a guessed name.
 */
export async function maskedReason(tx: Tx, deps: Deps, decision: DecisionTable, reason: string): Promise<string> {
  const filter = await remarkFilterOf({...deps, db: tx.db}, tx.ability, decision)
  if (!filter) return reason
  return filter.mayRead ? filter.mask(reason) : hiddenMark
}

/** Returns the steps for display. Comments are masked again, because earlier releases stored them as typed. */
export async function stepsSeenBy(source: Source, ability: Ability, decision: DecisionTable, t: Translate) {
  const steps = await stepsOf(source.db, decision.id)
  const filter = steps.some(({words}) => words) && (await remarkFilterOf(source, ability, decision))
  if (!filter) return steps
  const shown = (words: string) => (filter.mayRead ? filter.mask(words) : t('decision.form.wordsWithheld'))
  return steps.map((step) => ({...step, words: step.words && shown(step.words)}))
}
