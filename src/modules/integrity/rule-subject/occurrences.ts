// Finds every occurrence of a legal duty in a disciplinary case, so that a later step does not erase the compliance
// result of an earlier occurrence.
import type {Deps} from '#core'
import type {Facts, Occurrence, RuleParametersAndEvaluator} from '#core/rules'
import {loadRuleParametersAndEvaluator} from '#modules/compliance'
import type {Day} from '#thai'
import type {DocketStep, Dossier} from '../docket/dossier.ts'
import type {ProceedingsView} from '../docket/state.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {type CaseObligation, type CaseObligations, obligationEndingStepKinds} from './case-duties.ts'
import {getActiveProceedings} from './facts.ts'

/**
 * A snapshot of the proceedings against one accused, taken just before the step `endedBy`. Without `endedBy`, it shows
 * the proceedings as they are now.
 */
type Snapshot = {whose: ProceedingsView; endedBy: DocketStep | null}

export function buildCaseSnapshots(dossier: Dossier, who: AccusedTable): Snapshot[] {
  const {steps} = dossier
  const earlier = steps.flatMap((endedBy, index) =>
    obligationEndingStepKinds.has(endedBy.kind)
      ? {whose: getActiveProceedings({...dossier, steps: steps.slice(0, index), proposed: []}, who), endedBy}
      : [],
  )
  return [...earlier, {whose: getActiveProceedings(dossier, who), endedBy: null}]
}

/**
 * Lists each time that a legal obligation arose in a case, with the last snapshot of the case in which it still
 * applied. The first occurrence gets the key ''. The compliance result stored before the obligation arose has that key
 * too, and is thus updated instead of duplicated.
 */
export function listObligationOccurrences({startedBy}: CaseObligation, snapshots: readonly Snapshot[]) {
  const latest = new Map<DocketStep, Snapshot>()
  for (const snapshot of snapshots)
    for (const start of [startedBy(snapshot.whose) ?? []].flat()) latest.set(start, snapshot)
  return [...latest].map(([start, snapshot], index) => ({...snapshot, start, key: index === 0 ? '' : start.id}))
}

/**
 * Creates a function that lists, by rule, the occurrences of each duty in one accused's case. The function loads each
 * rule at most once.
 */
export function createCaseObligationLister(deps: Deps, duties: CaseObligations, today: Day) {
  const laws = new Map<string, Promise<RuleParametersAndEvaluator>>()

  /**
   * Returns true if an ended occurrence should be ignored: it did not apply, it ended before its deadline, or its
   * deadline passed before the complaint was received.
   */
  async function isDropped(ruleId: string, facts: Facts, endedOn: Day, receivedOn: Day): Promise<boolean> {
    const law = await laws.getOrInsertComputed(ruleId, () => loadRuleParametersAndEvaluator(deps, ruleId))
    const {outcome, dueOn} = law.evaluate(facts, endedOn)
    return outcome === 'due' || outcome === 'not-applicable' || (dueOn !== null && dueOn < receivedOn)
  }

  return async (dossier: Dossier, who: AccusedTable): Promise<Record<string, Occurrence[]>> => {
    const snapshots = buildCaseSnapshots(dossier, who)
    const byRule: Record<string, Occurrence[]> = {}
    for (const [ruleId, duty] of Object.entries(duties.rules)) {
      const found: Omit<Occurrence, 'name'>[] = []
      for (const {key, start, whose, endedBy} of listObligationOccurrences(duty, snapshots)) {
        const facts = {...(endedBy && duties.facts(dossier, whose, today)), ...duty.facts?.(whose, start, today)}
        if (endedBy && (await isDropped(ruleId, facts, endedBy.onDay, dossier.docket.receivedOn))) continue
        found.push({key, facts, hasLapsed: endedBy !== null})
      }
      if (found.length === 0 && duty.facts)
        found.push({key: '', facts: duty.facts(getActiveProceedings(dossier, who), undefined, today)})
      if (found.length > 0)
        byRule[ruleId] = found.map((each, index) => ({...each, name: found.length > 1 ? `ครั้งที่ ${index + 1}` : ''}))
    }
    return byRule
  }
}
