// A change that the office makes to a compliance rule. It takes effect once a second person has approved it.
import type {Bilingual, RuleFile, RuleTestCase} from '#core/rules'
import {readJson} from '#lib'
import type {Day, Lang} from '#thai'
import type {RuleChangeTable} from './tables.ts'

export const ruleChangeApprovalKey = 'rule-change'
export const ruleChangeImpactJobName = 'compliance.impact'

export type RuleEdit =
  | {
      kind: 'confirm'
      instrument: string
      clause: string
      reviewBy: Day
      readBy: string
      readOn: Day
      numbers?: Record<string, number[]>
    }
  | {kind: 'numbers'; numbers: Record<string, number>; title: Bilingual; remedy: Bilingual}
  | {kind: 'end'}
  | {kind: 'add' | 'import'; file: RuleFile; cases: readonly RuleTestCase[]}
  | {kind: 'revoke'}

/** A readable description of a rule change in each language, frozen when the change was drafted. */
export type RuleChangeSummary = Record<Lang, {title: string; lines: string[]}>

export const parseRuleEdit = ({content}: Pick<RuleChangeTable, 'content'>): RuleEdit => readJson<RuleEdit>(content)
export const parseChangeSummary = ({summary}: Pick<RuleChangeTable, 'summary'>, lang: Lang) =>
  readJson<RuleChangeSummary>(summary)[lang]

/** A breach that a rule change removes. `name` is null if the approval document may not identify the record. */
export type BreachRemovedByChange = {key: string; missed: boolean; name: {label: string; unit: string} | null}

export const parseRemovedBreaches = ({removes}: RuleChangeTable): BreachRemovedByChange[] =>
  readJson<BreachRemovedByChange[]>(removes ?? '[]')

/**
 * Whether a rule change applies to dates before `day`, and so could make a past breach disappear. An imported rule
 * always does, because it replaces all past versions of the rule.
 */
export const isRetroactiveChange = ({kind, fromDay}: RuleChangeTable, day: Day): boolean =>
  kind === 'import' || (kind !== 'confirm' && kind !== 'add' && fromDay < day)

export const isRuleChangeOpen = ({state}: RuleChangeTable): boolean => state === 'draft' || state === 'proposed'

/**
 * Returns the approved rule changes that have not been revoked. Pass them oldest first, because a revocation cancels
 * the most recent earlier change to the same rule.
 */
export function withoutRevokedChanges<Change extends Pick<RuleChangeTable, 'kind' | 'ruleId'>>(
  approved: readonly Change[],
): Change[] {
  const left: Change[] = []
  for (const change of approved) {
    const latest = left.findLastIndex(({ruleId}) => ruleId === change.ruleId)
    if (change.kind !== 'revoke') left.push(change)
    else if (latest >= 0) left.splice(latest, 1)
  }
  return left
}
