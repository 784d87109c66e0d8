// The fieldwork of an example engagement: meetings, papers, samples, evidence, notes, signatures, requests, hours and
// findings.

import type {Tx} from '#core'
import {readEngagementWithRelatedRecords} from '#modules/audit/fieldwork/engagement/read-engagement.ts'
import {endFieldwork, startFieldwork} from '#modules/audit/fieldwork/engagement/step.actions.ts'
import {recordAuditMeeting} from '#modules/audit/fieldwork/meeting/audit-meeting.actions.ts'
import {
  deliverRequestedDocuments,
  recordDelivery,
  requestDocuments,
} from '#modules/audit/fieldwork/request/document-request.actions.ts'
import {listDocumentRequests} from '#modules/audit/fieldwork/request/document-request.store.ts'
import {recordActualDays} from '#modules/audit/planning/schedule/actual-days.actions.ts'
import {loadTeamWork} from '#modules/audit/planning/schedule/actual-days.store.ts'
import {countPossibleDays, proposeActualDays} from '#modules/audit/planning/schedule/actual-days.ts'
import {recordHours} from '#modules/audit/planning/schedule/work-hours.actions.ts'
import {addFindingDraftSteps} from './engagement-drafts.ts'
import {addLedgerTestStep} from './engagement-ledger.ts'
import {addControlTestStep} from './engagement-matrix.ts'
import {addWorkingPaper, type DemoWorkingPaper} from './engagement-paper.ts'
import {type EngagementScenario, formatMeetingAttendees, lockScenarioEngagement} from './engagement-scenario.ts'
import type {DemoDocumentRequest} from './engagement-story.ts'
import {buildTextFileUpload} from './text-file.ts'
import {workText} from './texts/engagements.ts'

export function addFieldworkSteps(scenario: EngagementScenario): void {
  const {ids, kit, put, story} = scenario
  put(0, 'chief-auditor', async (tx) => {
    const {version} = await lockScenarioEngagement(tx, scenario)
    await startFieldwork(tx, ids.engagement, {onDay: tx.today, version})
  })
  put(0, 'auditor', async (tx, deps) =>
    recordAuditMeeting(tx, ids.engagement, {
      kind: 'opening',
      heldOn: tx.today,
      place: workText.meetings.place(story.agency),
      attendees: await formatMeetingAttendees(tx, deps, scenario),
      minutes: workText.meetings.openingMinutes,
      version: 0,
    }),
  )
  for (const params of story.requests ?? usualRequests) addDocumentRequestSteps(scenario, params)
  const done = scenario.reaches('draft-report')
  for (const [at, procedure] of kit.procedures.entries())
    addWorkingPaper(scenario, {at, procedure, until: done ? 'reviewed' : fieldworkPaperStages[at]})
  if (story.kit === 'medicine' && !done) addLedgerTestStep(scenario)
  addTimesheetSteps(scenario)
  addFindingDraftSteps(scenario)
  addControlTestStep(scenario)
  if (!done) return
  put(30, 'chief-auditor', async (tx) => {
    const {version} = await lockScenarioEngagement(tx, scenario)
    await endFieldwork(tx, ids.engagement, {onDay: tx.today, version})
    await stateActualDays(tx, scenario)
  })
}

/** States the proposed days. Without a schedule, the team used most of the planned days, as far as they fit. */
async function stateActualDays(tx: Tx, scenario: EngagementScenario): Promise<void> {
  const engagement = await lockScenarioEngagement(tx, scenario)
  const work = await loadTeamWork(tx.db, await readEngagementWithRelatedRecords(tx.db, engagement, tx.today), tx.today)
  const isScheduled = work.auditors.some(({slots}) => slots.length > 0)
  const share = isScheduled ? 0 : Math.floor((0.9 * engagement.personDays) / work.auditors.length)
  const figures = work.auditors.map((it) => ({
    key: it.id,
    days: proposeActualDays(work, it) || Math.min(share, countPossibleDays(work, it)),
  }))
  await recordActualDays(tx, engagement.id, figures)
}

/** While an example audit is still in fieldwork, each of its working papers is left at a different stage of review. */
const fieldworkPaperStages: DemoWorkingPaper['until'][] = ['reviewed', 'noted', 'draft']

const usualRequests: DemoDocumentRequest[] = [
  {what: workText.requests.orders, on: -10, dueOn: 0, deliveredOn: -2},
  {what: workText.requests.vouchers, on: 3, dueOn: 8, deliveredOn: 11},
]

function addDocumentRequestSteps(
  scenario: EngagementScenario,
  {what, on, dueOn, deliveredOn}: DemoDocumentRequest,
): void {
  const {ids, put, letter, desk} = scenario
  put(on, 'auditor', (tx) => {
    const day = scenario.later(dueOn)
    const due = day < tx.today ? tx.today : day
    return requestDocuments(tx, ids.engagement, {what, letter, askedOn: tx.today, dueOn: due})
  })
  if (deliveredOn === null) return
  const row = async (
    db: Parameters<typeof listDocumentRequests>[0],
    ability: Parameters<typeof listDocumentRequests>[1],
  ) => (await listDocumentRequests(db, ability, ids.engagement)).find((each) => each.what === what)
  if (desk.contact)
    put(deliveredOn, desk.contact, async (tx) => {
      const found = await row(tx.db, tx.ability)
      await deliverRequestedDocuments(tx, found?.id ?? '', {note: workText.requests.deliveryNote}, [
        buildTextFileUpload(workText.requests.fileName, what),
      ])
    })
  else
    put(deliveredOn, 'auditor', async (tx) => {
      const found = await row(tx.db, tx.ability)
      const deliveredByName = workText.requests.deliveredBy
      const version = found?.version ?? 0
      await recordDelivery(tx, ids.engagement, found?.id ?? '', {
        deliveredOn: tx.today,
        deliveredByName,
        note: null,
        version,
      })
    })
}

function addTimesheetSteps({ids, put, kit, story}: EngagementScenario): void {
  const second = story.slots?.some(({who}) => who === 'second') ? [1, 2, 5, 7, 9] : []
  for (const [account, days] of [
    ['auditor', [1, 2, 5, 6, 8, 12]],
    ['chief-auditor', [2, 6]],
    ['auditor-2', second],
  ] as const)
    for (const day of days)
      put(day, account, (tx) =>
        recordHours(tx, ids.engagement, {
          officialId: null,
          workedOn: tx.today,
          // Despite its name, `hours` is in minutes. The values are small, because several engagements may share a day.
          hours: account === 'chief-auditor' ? 60 : 120,
          what: kit.procedures[day % Math.max(1, kit.procedures.length)]?.subject ?? workText.consultingHours,
        }),
      )
}
