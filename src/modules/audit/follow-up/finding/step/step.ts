// The open steps of findings, each with its due date. A step's date can come from a letter, from a rule, or from both.
import type {Deps} from '#core'
import {formatResultKey, listRuleDeadlines, type RuleDeadline} from '#modules/compliance'
import type {Day} from '#thai'
import {seriousFindingRuleId} from '../../../fieldwork/engagement/occurrences.ts'
import {awaitsCorrectiveAction, earliestKnownDate, isFindingInFollowUp} from '../follow-up/follow-up.ts'
import {agencyResponseDueOn, externalReplyDueOn} from '../others/others.ts'
import {findingComplianceRuleIds} from '../rule-subject/rule-subject.occurrences.ts'
import {listUnfinishedFindings, type UnfinishedFinding} from './step.store.ts'

/** The rule of each step. Of two steps with the same date, Today shows the one that comes first here. */
const stepRules = {
  urgentReport: seriousFindingRuleId,
  reply: findingComplianceRuleIds.demandReport,
  response: findingComplianceRuleIds.response,
  demand: 'state-audit/demand-completed',
  action: 'internal-auditors/agreed-action-on-time',
  followUp: findingComplianceRuleIds.followUp,
}

export const findingStepRuleIds = Object.values(stepRules)

export type FindingStepKind = keyof typeof stepRules

/** `duty` is the key of the rule's result, if the step has one. */
export type FindingStep = {kind: FindingStepKind; finding: UnfinishedFinding; dueOn: Day | null; duty?: string}

/** @param deadlines the finding's open rule deadlines, earliest first */
function listSteps(finding: UnfinishedFinding, deadlines: readonly RuleDeadline[]): FindingStep[] {
  const deadlineOf = (kind: FindingStepKind) => deadlines.find(({ruleId}) => ruleId === stepRules[kind])
  /** If a letter and a rule both set a date, the earlier date applies, so that neither passes without a warning. */
  function step(kind: FindingStepKind, statedOn: Day | null = null): FindingStep {
    const deadline = deadlineOf(kind)
    const dueOn = earliestKnownDate(statedOn, deadline?.dueOn ?? null)
    return {kind, finding, dueOn, ...(deadline && {duty: formatResultKey(deadline)})}
  }
  const {state, engagementState, seriousNotedOn, seriousReportedOn, waitingId} = finding
  const isOpen = isFindingInFollowUp(finding)
  const isAuditOver = engagementState === 'closed' || engagementState === 'cancelled'
  const replyDueOn = externalReplyDueOn(finding)
  return [
    // This step has no date while the year's holidays are unknown, because its limit is in working days.
    seriousNotedOn !== null && seriousReportedOn === null && !isAuditOver && step('urgentReport'),
    (replyDueOn !== null || (isOpen && deadlineOf('reply'))) && step('reply', replyDueOn),
    isOpen && (state === 'issued' || waitingId !== null) && step('response', agencyResponseDueOn(finding)),
    awaitsCorrectiveAction(finding) && deadlineOf('demand') && step('demand'),
    awaitsCorrectiveAction(finding) && {...step('action'), dueOn: finding.dueOn},
    isOpen && deadlineOf('followUp') && step('followUp'),
  ].flatMap((each) => each || [])
}

/** Lists the open steps of all findings, without checking permissions. */
export async function listFindingSteps(deps: Deps): Promise<FindingStep[]> {
  const [findings, deadlines] = await Promise.all([
    listUnfinishedFindings(deps.db),
    listRuleDeadlines(deps, findingStepRuleIds),
  ])
  const byFinding = Map.groupBy(deadlines, (it) => (it.ruleId === seriousFindingRuleId ? it.occurrence : it.subjectId))
  return findings.flatMap((finding) => listSteps(finding, byFinding.get(finding.id) ?? []))
}

/** Finds the earliest due date among the unanswered findings of an engagement's first draft letter. */
export async function findOpenResponseDueDate(deps: Deps, engagementId: string): Promise<Day | undefined> {
  const steps = (await listFindingSteps(deps)).filter(
    ({kind, finding}) =>
      kind === 'response' && finding.engagementId === engagementId && finding.state === 'issued' && !finding.letterId,
  )
  return steps.flatMap(({dueOn}) => dueOn ?? []).sort()[0]
}
