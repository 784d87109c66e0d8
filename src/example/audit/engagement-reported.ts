// The report of an example engagement, the governor's orders, and the follow-up to its end.

import type {Tx} from '#core'
import {
  changeObjective,
  concludeEngagement,
  recordConsultingAdvice,
} from '#modules/audit/fieldwork/engagement/engagement.actions.ts'
import {listEngagementObjectives} from '#modules/audit/fieldwork/engagement/engagement.store.ts'
import {cancelEngagement, closeEngagement, startFieldwork} from '#modules/audit/fieldwork/engagement/step.actions.ts'
import {recordDistribution} from '#modules/audit/fieldwork/report/distribution.actions.ts'
import {
  proposeEngagementReport,
  saveEngagementReport,
  saveOrderProposedInReport,
} from '#modules/audit/fieldwork/report/report.actions.ts'
import {draftOrderFromFinding} from '#modules/audit/fieldwork/report/report.ts'
import {reportFindingProgress, requestFindingExtension} from '#modules/audit/follow-up/auditee/response.actions.ts'
import {findings, listEngagementFindings} from '#modules/audit/follow-up/finding/finding.store.ts'
import {
  closeFinding,
  recordFollowUp,
  reopenFinding,
  verifyFinding,
} from '#modules/audit/follow-up/finding/follow-up/follow-up.actions.ts'
import type {FindingTable} from '#modules/audit/follow-up/finding/tables.ts'
import {signApprovalRequest} from '#services/approvals'
import {addDays} from '#thai'
import {draftReportOffsetDays} from './engagement-drafts.ts'
import {
  type EngagementScenario,
  incrementLetterNumber,
  lockScenarioEngagement,
  specialAuditKind,
} from './engagement-scenario.ts'
import type {FindingStep} from './engagement-story.ts'
import {buildTextFileUpload} from './text-file.ts'
import {workText} from './texts/engagements.ts'

const reportOffsetDays = 68

/** Adds the steps of a consulting engagement, which gives advice instead of findings. */
export function addConsultingSteps(scenario: EngagementScenario): void {
  const {ids, put} = scenario
  put(0, 'chief-auditor', async (tx) => {
    const {version} = await lockScenarioEngagement(tx, scenario)
    await startFieldwork(tx, ids.engagement, {onDay: tx.today, version})
  })
  put(30, 'auditor', async (tx) => {
    const {version} = await lockScenarioEngagement(tx, scenario)
    const answer = scenario.story.conclusion ?? ''
    await recordConsultingAdvice(tx, ids.engagement, {answer, version})
  })
}

export function addFinalReportSteps(scenario: EngagementScenario): void {
  const {story, ids, put} = scenario
  const consulting = specialAuditKind(story) === 'consulting'
  put(reportOffsetDays - 4, 'auditor', async (tx) => {
    if (!consulting) {
      for (const {id, version} of await listEngagementObjectives(tx.db, ids.engagement))
        await changeObjective(tx, ids.engagement, id, {conclusion: story.conclusion ?? '', version})
      const {version} = await lockScenarioEngagement(tx, scenario)
      await concludeEngagement(tx, ids.engagement, {conclusion: story.conclusion ?? '', version})
    }
    await saveEngagementReport(tx, ids.engagement, {
      summary: story.conclusion ?? '',
      rating: story.rating ?? null,
      version: 0,
    })
    const [first] = await listEngagementFindings(tx.db, ids.engagement)
    if (story.order && first)
      await saveOrderProposedInReport(
        tx,
        ids.engagement,
        {...draftOrderFromFinding(first, null, tx.today), what: story.order},
        null,
      )
  })
  put(reportOffsetDays, 'chief-auditor', async (tx, deps) => {
    ids.report = await proposeEngagementReport(tx, deps, ids.engagement, {route: 'governor', note: null})
  })
  if (!consulting && !scenario.reaches('follow-up')) return
  put(reportOffsetDays + 5, 'governor', (tx, deps) =>
    signApprovalRequest(tx, deps, ids.report, {
      outcome: story.order ? 'order' : 'note',
      words: null,
      returnTo: null,
      version: 1,
    }),
  )
  put(reportOffsetDays + 9, 'auditor', (tx, deps) =>
    recordDistribution(tx, deps, ids.engagement, 'report', {
      recipients: ['ผู้ว่าราชการจังหวัดมุกดาหาร', story.agency],
      others: null,
      letter: incrementLetterNumber(scenario.letter, 22),
      sentOn: tx.today,
      way: 'letter',
    }),
  )
}

export const addEngagementClosingStep = (scenario: EngagementScenario): void =>
  scenario.put(scenario.story.closesOn ?? 180, 'chief-auditor', async (tx) => {
    const {version} = await lockScenarioEngagement(tx, scenario)
    await closeEngagement(tx, scenario.ids.engagement, {onDay: tx.today, version})
  })

export const addEngagementCancellationStep = (scenario: EngagementScenario, reason: string): void =>
  scenario.put(-10, 'chief-auditor', async (tx) => {
    const {version} = await lockScenarioEngagement(tx, scenario)
    await cancelEngagement(tx, scenario.ids.engagement, {reason, version})
  })

/** Adds the follow-up steps for an example engagement's findings. */
export function addFindingFollowUpSteps({story, ids, put, desk}: EngagementScenario): void {
  for (const [at, {steps}] of story.findings.entries())
    for (const step of steps ?? [])
      put(draftReportOffsetDays + step.on, accountForStep(step, desk.head), async (tx) => {
        const finding = await findings.locked(tx, ids.findings[at] ?? '', null)
        if (finding) await performFollowUpStep(tx, finding, step)
      })
}

const accountForStep = ({does}: FindingStep, head: string): string => {
  if (does === 'progress' || does === 'extension') return head
  return does === 'close' || does === 'reopen' ? 'chief-auditor' : 'auditor'
}

function performFollowUpStep(tx: Tx, {id, version, dueOn}: FindingTable, step: FindingStep): Promise<unknown> {
  const {does, words: text, percent} = step
  const seen = {
    onDay: tx.today,
    words: text,
    returned: step.returned === undefined ? null : step.returned * 100,
    version,
  }
  const evidence = [buildTextFileUpload(workText.remedyFileName, text)]
  if (does === 'progress')
    return reportFindingProgress(tx, id, {words: text, percent: percent ?? 0}, percent === 100 ? evidence : [])
  if (does === 'extension') {
    const since = dueOn !== null && dueOn > tx.today ? dueOn : tx.today
    return requestFindingExtension(tx, id, {newDueOn: addDays(since, 45), words: text})
  }
  if (does === 'seen') return recordFollowUp(tx, id, seen)
  if (does === 'verified' || does === 'not-verified') return verifyFinding(tx, id, {...seen, outcome: does}, evidence)
  return (does === 'close' ? closeFinding : reopenFinding)(tx, id, {words: text, version})
}
