// Takes an example engagement from its opening to the approved programme.

import type {Tx} from '#core'
import {listOpenAuditUnits} from '#modules/audit'
import {listAuditableAgencies} from '#modules/audit/agencies.ts'
import type {AuditKind} from '#modules/audit/audit-kind.ts'
import {
  addObjective,
  openPlannedEngagement,
  openSpecialEngagement,
  planEngagement,
  recordConsultingAgreement,
} from '#modules/audit/fieldwork/engagement/engagement.actions.ts'
import {readEngagementWithRelatedRecords} from '#modules/audit/fieldwork/engagement/read-engagement.ts'
import {issueAuditNotice} from '#modules/audit/fieldwork/engagement/step.actions.ts'
import {distributeDueDatesEvenly} from '#modules/audit/fieldwork/programme/due-days.ts'
import {addProcedure} from '#modules/audit/fieldwork/programme/procedure.actions.ts'
import {loadScheduledWorkingDays} from '#modules/audit/fieldwork/programme/procedure.store.ts'
import {reviewProgramme, submitProgramme} from '#modules/audit/fieldwork/programme/programme-review.actions.ts'
import {programmeFingerprint} from '#modules/audit/fieldwork/programme/programme-review.ts'
import {assignTeamMember} from '#modules/audit/fieldwork/team/team.actions.ts'
import {scheduleAuditor} from '#modules/audit/planning/schedule/slot.actions.ts'
import {slotWarningKinds} from '#modules/audit/planning/schedule/slot.ts'
import {addDays, fiscalYearStart} from '#thai'
import {demoAuditableAreas} from './auditable-areas.ts'
import {seedControlMatrix} from './engagement-matrix.ts'
import {type EngagementScenario, lockScenarioEngagement, specialAuditKind} from './engagement-scenario.ts'
import {workText} from './texts/engagements.ts'

/**
 * Schedules the engagement's auditors. The scheduling warnings vary with today's date, so the chief auditor accepts all
 * of them with one reason.
 */
function addSchedulingSteps({story, ids, officials, put, later}: EngagementScenario): void {
  for (const {who, from, to, days, inYear, scheduledOn = -24} of story.slots ?? [])
    put(scheduledOn, 'chief-auditor', (tx) => {
      const start = fiscalYearStart(story.year)
      // With `inYear`, `from` and `to` count days from the start of the fiscal year. If that would schedule the auditor
      // before the fieldwork begins, both dates are shifted later.
      const origin = start > later(-from) ? start : later(-from)
      const on = (day: number) => (inYear ? addDays(origin, day) : later(day))
      return scheduleAuditor(tx, {
        what: `engagement.${ids.engagement}`,
        officialId: officials[who],
        fromDay: on(from),
        toDay: on(to),
        personDays: days,
        accept: [...slotWarningKinds],
        reason: workText.planning.scheduleReason,
      })
    })
}

/**
 * Finds the item for an auditable area in the year's approved audit plan. Returns its lineage ID, which stays the same
 * across versions of the plan.
 */
export async function findApprovedItemId(tx: Tx, year: number, areaName: string): Promise<string> {
  const [unit] = await listOpenAuditUnits(tx.db)
  const {lineageId} = await tx.db
    .selectFrom('planItem')
    .innerJoin('planEdition', 'planEdition.id', 'planItem.editionId')
    .innerJoin('annualAuditPlan', 'annualAuditPlan.id', 'planEdition.planId')
    .innerJoin('auditable', 'auditable.id', 'planItem.auditableId')
    .select('planItem.lineageId')
    .where('annualAuditPlan.unitId', '=', unit?.id ?? '')
    .where('annualAuditPlan.fiscalYear', '=', year)
    .where('planEdition.state', '=', 'approved')
    .where('auditable.name', '=', areaName)
    .executeTakeFirstOrThrow()
  return lineageId
}

export function addEngagementPlanningSteps(scenario: EngagementScenario): void {
  addOpeningSteps(scenario)
  addSchedulingSteps(scenario)
  if (scenario.reaches('notified')) addNoticeStep(scenario)
  if (scenario.kit.procedures.length > 0 && scenario.reaches('notified')) addProgrammeSteps(scenario)
}

function addOpeningSteps(scenario: EngagementScenario): void {
  const {story, ids, kit, officials, put} = scenario
  put(-25, 'chief-auditor', async (tx) => {
    ids.agency = (await listAuditableAgencies(tx.db)).find(({name}) => name === story.agency)?.id ?? ''
    if (story.ordered) ids.engagement = await ordered(scenario, tx)
    else {
      const areaName = demoAuditableAreas[story.planned ?? 0]?.name ?? ''
      ids.engagement = await openPlannedEngagement(tx, await findApprovedItemId(tx, story.year, areaName))
    }
    const fromDay = tx.today
    await assignTeamMember(tx, ids.engagement, {officialId: officials.auditor, role: 'lead', fromDay})
    await assignTeamMember(tx, ids.engagement, {officialId: officials.chief, role: 'member', fromDay})
  })
  put(-24, 'auditor', async (tx) => {
    const {scope, criteria, risks} = kit
    await planEngagement(tx, ids.engagement, {
      scope,
      criteria,
      risks,
      version: (await lockScenarioEngagement(tx, scenario)).version,
    })
    if (specialAuditKind(story) !== 'consulting') return
    const {version} = await lockScenarioEngagement(tx, scenario)
    const askedBy = workText.planning.adviceAskedBy
    await recordConsultingAgreement(tx, ids.engagement, {askedBy, askedOn: tx.today, scope, version})
  })
}

async function ordered(
  {story, ids}: EngagementScenario,
  tx: Parameters<typeof openSpecialEngagement>[0],
): Promise<string> {
  const {title, kind, reason, letter, days} = story.ordered ?? {
    title: '',
    kind: 'special' as AuditKind,
    reason: '',
    letter: '',
    days: 1,
  }
  const [unit] = await listOpenAuditUnits(tx.db)
  const id = await openSpecialEngagement(tx, unit?.id ?? '', {
    title,
    agencyId: ids.agency,
    kind,
    specialReason: reason,
    specialLetter: letter,
    personDays: days,
  })
  const objective =
    kind === 'consulting' ? workText.planning.consultingObjective : workText.planning.assuranceObjective(title)
  await addObjective(tx, id, {objective})
  return id
}

const addNoticeStep = (scenario: EngagementScenario): void =>
  scenario.put(-20, 'chief-auditor', async (tx, deps) => {
    const {version} = await lockScenarioEngagement(tx, scenario)
    await issueAuditNotice(tx, deps, scenario.ids.engagement, {onDay: tx.today, letter: scenario.letter, version})
  })

/**
 * Adds the steps in which the auditor drafts the work programme and the chief auditor approves it, because an author
 * may not approve their own programme.
 */
function addProgrammeSteps(scenario: EngagementScenario): void {
  const {ids, kit, officials, put, later} = scenario
  put(-15, 'auditor', async (tx) => {
    const days = await loadScheduledWorkingDays(tx.db, await lockScenarioEngagement(tx, scenario), tx.today)
    const dueDates = distributeDueDatesEvenly(
      kit.procedures.map(() => null),
      {days},
    )
    for (const [index, {subject, purpose, what, population, sample}] of kit.procedures.entries())
      ids.procedures.push(
        await addProcedure(tx, ids.engagement, {
          subject,
          purpose,
          what,
          population,
          sample,
          officialId: index < 2 ? officials.auditor : officials.chief,
          dueOn: dueDates[index] ?? later(15 + index * 5),
          version: 0,
        }),
      )
    await seedControlMatrix(tx, scenario)
    await submitProgramme(tx, ids.engagement)
  })
  if (scenario.reaches('programme-approved'))
    put(-12, 'chief-auditor', async (tx) => {
      const file = await readEngagementWithRelatedRecords(tx.db, await lockScenarioEngagement(tx, scenario), tx.today)
      const note = workText.planning.programmeApproval
      await reviewProgramme(tx, ids.engagement, {note, checks: [], content: programmeFingerprint(file)})
    })
}
