// The same legal duty can arise several times in one disciplinary case. This module lists each occurrence separately,
// so that a later one does not overwrite the compliance result of an earlier one.
import type {Deps} from '#core'
import type {Facts, Occurrence, RuleParametersAndEvaluator} from '#core/rules'
import {loadRuleParametersAndEvaluator} from '#modules/compliance'
import type {Day} from '#thai'
import type {DocketStep, Dossier} from '../docket/dossier.ts'
import type {AccusedProceedings} from '../docket/state.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {type CaseObligation, type CaseObligations, obligationEndingStepKinds} from './case-duties.ts'
import {getActiveProceedings} from './facts.ts'

/**
 * A snapshot of the proceedings against one accused, taken just before the step `endedBy`. Without `endedBy`, it shows
 * the proceedings as they are now.
 */
type Snapshot = {whose: AccusedProceedings; endedBy: DocketStep | null}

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
 * applied. Each occurrence is keyed by the step that started it, except the first, whose key is ''. The compliance
 * result stored before the obligation arose also has the key '', so it gets updated instead of duplicated.
 */
export function listObligationOccurrences({startedBy}: CaseObligation, snapshots: readonly Snapshot[]) {
  const latest = new Map<DocketStep, Snapshot>()
  for (const snapshot of snapshots)
    for (const start of [startedBy(snapshot.whose) ?? []].flat()) latest.set(start, snapshot)
  return [...latest].map(([start, snapshot], index) => ({...snapshot, start, key: index === 0 ? '' : start.id}))
}

/**
 * Creates a function that lists each time a legal duty arose in the case against one accused, keyed by rule ID. The
 * same duty can arise more than once. The function loads each rule at most once.
 */
export function createCaseObligationLister(deps: Deps, duties: CaseObligations, today: Day) {
  const laws = new Map<string, Promise<RuleParametersAndEvaluator>>()

  /**
   * Whether compliance checks should ignore an obligation in a disciplinary case that ceased on `endedOn`. It is
   * ignored if the rule did not apply, or if it ceased before its deadline. It is also ignored if its deadline had
   * passed before the complaint was received.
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
