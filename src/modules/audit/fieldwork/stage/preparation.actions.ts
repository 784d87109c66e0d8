import type {Deps, Tx} from '#core'
import {invalidField, Refusal} from '#lib'
import {isAfterLastServiceDay, loadLastServiceDayLookup} from '#modules/personnel'
import {holidayCalendar} from '#services/settings'
import {field, type Input} from '#web'
import {optionalCheckboxValuesSchema, optionalText} from '#web/fields'
import {letterBatchFields} from '../../letter-batch.ts'
import {scheduleAuditor} from '../../planning/schedule/slot.actions.ts'
import type {SlotPlacement, SlotWarning} from '../../planning/schedule/slot.ts'
import {countSpanWorkingDays, enclosingSpan} from '../../planning/schedule/working-time.ts'
import {saveVisits} from '../agency/engagement-agency.actions.ts'
import {findVisitSpan} from '../agency/engagement-agency.ts'
import {recordAuditNotices} from '../agency/notices.actions.ts'
import {toVisitDates, visitFields} from '../agency/visit-dates.fields.ts'
import {addObjective, planEngagement} from '../engagement/engagement.actions.ts'
import {engagementPlanFields} from '../engagement/engagement.fields.ts'
import type {EngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import {activateProgrammeIfReady} from '../programme/programme-review.actions.ts'
import {assignTeamMember, changeTeamLead} from '../team/team.actions.ts'
import {listTeamMemberships} from '../team/team.store.ts'
import {isMembershipActiveOnOrAfter} from '../team/team.ts'
import {currentEngagementVersion, type ErrorCollectingActionRunner, runActionsCollectingErrors} from './compose.ts'

const forNotice = {optional: true, neededWhen: 'stage.needed.notice'} as const

/** The fields that can be filled in before the engagement exists. */
export const teamAndScopeFields = {
  team: field.custom({kind: 'checkboxes', help: true}, optionalCheckboxValuesSchema()),
  leadId: field.reference({kind: 'radios'}),
  fromDay: field.date(forNotice),
  toDay: field.date(forNotice),
  accept: field.custom({kind: 'checkboxes', help: true}, optionalCheckboxValuesSchema()),
  reason: field.withSchema(field.textarea(2000, {rows: 2}), optionalText(2000)),
  ...visitFields,
  ...engagementPlanFields,
}

export const preparationFields = {
  ...teamAndScopeFields,
  objective: field.asRemovableField(field.textarea(2000, {label: 'engagement.objective.one', rows: 3})),
  notify: field.checkbox({help: true}),
  letter: field.text(120, {label: 'engagement.form.letter', width: 'medium', ...forNotice}),
  onDay: field.actDay({label: 'engagement.form.notice.day', ...forNotice}),
  ...letterBatchFields,
}
type Preparation = Input<typeof teamAndScopeFields> & Partial<Input<typeof preparationFields>>

/** A scheduling warning about one auditor. The user accepts all warnings of one kind together. */
export type TeamWarning = SlotWarning & {officialId: string}

export const currentAndFutureMembers = ({small}: EngagementWithRelatedRecords, today: string) =>
  small.member.filter((member) => isMembershipActiveOnOrAfter(member, today))

/**
 * Returns whether an auditor is scheduled for this audit on or after `day`. Earlier scheduled days are ignored: if they
 * passed before the agency was notified, the auditor needs new dates.
 */
export const hasScheduledDaysFrom = (
  {slot}: EngagementWithRelatedRecords['small'],
  officialId: string,
  day: string,
): boolean => slot.some(({who, toDay}) => who === officialId && (toDay ?? '') >= day)

/** Returns the typed dates of the audit. A round that has none takes them from its first and last visit. */
export function findTeamPeriod(
  {fromDay, toDay, visits = []}: Partial<Input<typeof teamAndScopeFields>>,
  slots: readonly unknown[],
) {
  const spans =
    fromDay || toDay || slots.length > 0 ? [] : visits.flatMap((it) => findVisitSpan(toVisitDates(it)) ?? [])
  return enclosingSpan(spans) ?? {fromDay, toDay}
}

/**
 * Saves the team, its audit dates and the scope, and issues the notices if `notify` is ticked.
 * @returns the notices with their numbers
 * @throws Refusal from the underlying actions; an invalid refusal carries the schedule's `warnings` in its detail
 */
export async function prepareEngagement(tx: Tx, deps: Deps, file: EngagementWithRelatedRecords, input: Preparation) {
  const {id, version, personDays: planned} = file.engagement
  const {scope, criteria, risks, objective, notify, letter, onDay} = input
  const {fromDay, toDay} = findTeamPeriod(input, file.small.slot)
  let notices: {number: string}[] = []
  const warnings: TeamWarning[] = []
  await runActionsCollectingErrors(
    async (attempt) => {
      await planEngagement(tx, id, {scope, criteria, risks, version})
      if (objective) await addObjective(tx, id, {objective})
      const team = await formTeam(tx, file, input, attempt)
      if (fromDay && toDay) {
        const working = countSpanWorkingDays({fromDay, toDay}, await holidayCalendar(tx.db))
        const personDays = Math.max(1, Math.min(working, Math.ceil(planned / team.length)))
        const hasDays = (each: string) =>
          hasScheduledDaysFrom(file.small, each, fromDay < tx.today ? fromDay : tx.today)
        const lastDayOf = await loadLastServiceDayLookup(tx.db, team)
        // Do not schedule days for team members who will have left the audit unit before the audit starts. This form
        // cannot remove members, so an error about them could not be fixed here.
        const leavesBefore = (each: string) =>
          file.small.member.some(({who}) => who === each) &&
          isAfterLastServiceDay(lastDayOf(each, file.engagement.unitId), fromDay)
        for (const officialId of team.filter((each) => !hasDays(each) && !leavesBefore(each)))
          await attempt(
            () => scheduleAuditorDays(tx, id, {officialId, fromDay, toDay, personDays}, input, warnings),
            (name) => (name in preparationFields ? name : 'team'),
          )
      }
      await saveVisits(tx, file.engagement, input.visits)
      if (!notify || !letter || !onDay) return
      await attempt(async () => {
        notices = await recordAuditNotices(tx, deps, id, {
          ...input,
          onDay,
          letter,
          version: await currentEngagementVersion(tx, id),
        })
      })
      await activateProgrammeIfReady(tx, {id})
    },
    {warnings},
  )
  return notices
}

/** @returns the officials who are on the team afterwards */
async function formTeam(
  tx: Tx,
  file: EngagementWithRelatedRecords,
  {team, leadId, onDay}: Preparation,
  attempt: ErrorCollectingActionRunner,
) {
  const {id} = file.engagement
  const present = currentAndFutureMembers(file, tx.today)
  const isLed = present.some(({more: role}) => role === 'lead')
  // Backdate new memberships to the notice's date, so that the team exists on that date.
  const fromDay = onDay && onDay < tx.today ? onDay : tx.today
  for (const officialId of team.filter((each) => !present.some(({who}) => who === each))) {
    const role = officialId === leadId && !isLed ? 'lead' : 'member'
    await attempt(
      () => assignTeamMember(tx, id, {officialId, role, fromDay}),
      () => 'team',
    )
  }
  const members = (await listTeamMemberships(tx.db, id)).filter((member) =>
    isMembershipActiveOnOrAfter(member, tx.today),
  )
  const lead = members.find(({officialId}) => officialId === leadId)
  if (lead?.role === 'member')
    await changeTeamLead(tx, id, lead.id, lead, lead.fromDay > fromDay ? lead.fromDay : fromDay)
  return [...new Set(members.map(({officialId}) => officialId))].filter(
    (each) => team.includes(each) || present.some(({who}) => who === each),
  )
}

/**
 * Schedules an auditor for an engagement. The first attempt accepts no warnings, so that all of them are collected in
 * `warnings` in case the form is shown again. If the user has ticked every warning, a second attempt saves the
 * schedule.
 */
async function scheduleAuditorDays(
  tx: Tx,
  id: string,
  slot: SlotPlacement,
  {accept, reason}: Preparation,
  warnings: TeamWarning[],
) {
  const {officialId} = slot
  const place = (accepted: SlotWarning[]) =>
    scheduleAuditor(tx, {...slot, what: `engagement.${id}`, accept: accepted.map(({kind}) => kind), reason})
  try {
    await place([])
  } catch (error) {
    if (!(error instanceof Refusal && error.detail.warnings)) throw error
    const own = (error.detail.warnings as SlotWarning[]).map((it) => ({...it, officialId}))
    warnings.push(...own)
    if (error.problems.some((problem) => problem.field !== 'accept')) throw error
    if (!own.every(({kind}) => accept.includes(kind))) throw invalidField('accept', 'stage.problem.warnings')
    await place(own)
  }
}
