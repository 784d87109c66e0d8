// The findings of an example engagement: written, reported at once if serious, issued and answered.

import type {Tx} from '#core'
import {issueDraftReport} from '#modules/audit/fieldwork/engagement/step.actions.ts'
import {recordAuditMeeting} from '#modules/audit/fieldwork/meeting/audit-meeting.actions.ts'
import {confirmResponse, saveFindingResponse} from '#modules/audit/follow-up/auditee/response.actions.ts'
import {addFinding} from '#modules/audit/follow-up/finding/draft/draft.actions.ts'
import {findings} from '#modules/audit/follow-up/finding/finding.store.ts'
import {listFindingResponses} from '#modules/audit/follow-up/finding/follow-up/follow-up.store.ts'
import {loadSeverityLevels} from '#modules/audit/follow-up/finding/severity.ts'
import {recordUrgentReport} from '#modules/audit/follow-up/finding/urgent/urgent.actions.ts'
import {addDays} from '#thai'
import {addAuditorReplyStep, addFindingRevisionSteps} from './engagement-replies.ts'
import {
  type EngagementScenario,
  formatMeetingAttendees,
  incrementLetterNumber,
  lockScenarioEngagement,
} from './engagement-scenario.ts'
import {type DemoFinding, demoFindingCategories} from './engagement-story.ts'
import {buildTextFileUpload} from './text-file.ts'
import {workText} from './texts/engagements.ts'

/** How many days after the start of fieldwork the draft report is sent. */
export const draftReportOffsetDays = 38
const responseOffsetDays = 52

export function addFindingDraftSteps(scenario: EngagementScenario): void {
  const {story, ids, put} = scenario
  for (const [at, finding] of story.findings.entries()) {
    const day = scenario.reaches('draft-report') ? 20 : 9
    put(day, 'auditor', async (tx) => {
      ids.findings[at] = await createFinding(tx, scenario, finding)
    })
    if (finding.severity === 0 && scenario.reaches('draft-report'))
      put(day + 2, 'auditor', async (tx, deps) => {
        const version = (await findings.locked(tx, ids.findings[at] ?? '', null)).version
        await recordUrgentReport(tx, deps, ids.findings[at] ?? '', {
          reportedOn: tx.today,
          letter: incrementLetterNumber(scenario.letter, 3 + at),
          version,
        })
      })
  }
}

const satang = (baht: number | undefined): number | null => (baht === undefined ? null : baht * 100)

async function createFinding(tx: Tx, scenario: EngagementScenario, finding: DemoFinding): Promise<string> {
  const {title, severity, criteria, found, cause, effect, advice, owner, paper, dueIn, damage, toReturn} = finding
  const {ids} = scenario
  const severities = await loadSeverityLevels(tx.db, tx.today)
  return addFinding(tx, ids.engagement, {
    title,
    severity: severities[severity] ?? '',
    category: demoFindingCategories[finding.category],
    seriousNotedOn: null,
    agencyId: ids.agency,
    criteria,
    conditionFound: found,
    cause,
    effect,
    recommendation: advice,
    owner,
    dueOn: scenario.later(draftReportOffsetDays + dueIn),
    damage: satang(damage),
    wronglyPaid: satang(toReturn),
    toReturn: satang(toReturn),
    returned: null,
    papers: ids.papers.slice(paper, paper + 1),
    version: 0,
  })
}

export function addDraftReportSteps(scenario: EngagementScenario): void {
  const {ids, put, story, letter} = scenario
  put(draftReportOffsetDays - 2, 'auditor', async (tx, deps) =>
    recordAuditMeeting(tx, ids.engagement, {
      kind: 'closing',
      heldOn: tx.today,
      place: workText.meetings.place(story.agency),
      attendees: await formatMeetingAttendees(tx, deps, scenario),
      minutes: workText.meetings.closingMinutes,
      version: 0,
    }),
  )
  put(draftReportOffsetDays, 'chief-auditor', async (tx, deps) => {
    const {version} = await lockScenarioEngagement(tx, scenario)
    const responseDueOn = addDays(tx.today, 22)
    await issueDraftReport(tx, deps, ids.engagement, {
      onDay: tx.today,
      letter: incrementLetterNumber(letter, 11),
      responseDueOn,
      version,
    })
  })
  for (const at of story.findings.keys()) {
    addFindingRevisionSteps(scenario, at, draftReportOffsetDays + 3)
    addResponseSteps(scenario, at)
  }
}

/**
 * Adds the demo steps in which the audited agency responds to a finding. The agency's contact person drafts the
 * response, and its head confirms it. If there is no contact person, the head does both at once.
 */
function addResponseSteps(scenario: EngagementScenario, at: number): void {
  const {story, ids, put, desk, reaches} = scenario
  const finding = story.findings[at]
  if (!finding?.answer || !desk.head) return
  const {stance, action, reasons, waits, file} = finding.answer
  const day = reaches('final-report') ? responseOffsetDays : draftReportOffsetDays + 6
  const input = {
    stance,
    reasons: reasons ?? null,
    action,
    owner: action === null ? null : finding.owner,
  }
  put(day, desk.contact || desk.head, (tx) => {
    const actionDueOn = action === null ? null : addDays(tx.today, Math.max(10, finding.dueIn - 20))
    const confirm = !desk.contact
    const files = file ? [buildTextFileUpload(file, reasons ?? '')] : []
    return saveFindingResponse(tx, ids.findings[at] ?? '', {...input, actionDueOn, confirm, version: 0}, files)
  })
  if (desk.contact && waits) return
  if (desk.contact)
    put(day + 2, desk.head, async (tx) => {
      const version = (await listFindingResponses(tx.db, ids.findings[at] ?? '')).at(-1)?.version ?? 0
      await confirmResponse(tx, ids.findings[at] ?? '', {version})
    })
  if (reaches('final-report')) addAuditorReplyStep(scenario, at, day + 4)
}
