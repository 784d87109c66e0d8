// The part of a form that sets an audit's team, dates and scope, with proposals from the annual plan.

import type {Deps, Translate} from '#core'
import {readJson} from '#lib'
import {addDays} from '#thai'
import {type Ctx, type FormState, type Input, translatorFor} from '#web'
import {buildFieldError} from '#web/fields'
import {validateDateRangeOrder} from '../../planning/auditor/auditor.fields.ts'
import {findApprovedPlanItem} from '../../planning/plan/annual-audit-plan.store.ts'
import {findTeamFreePeriod} from '../../planning/schedule/first-free.ts'
import {firstPlannedPeriod} from '../../planning/schedule/placeable.ts'
import {scheduleYearPath, slotPath} from '../../planning/schedule/slot.ts'
import {countSpanDays, enclosingSpan} from '../../planning/schedule/working-time.ts'
import {askAboutSharedTexts, engagementAgenciesPath, findVisitSpan} from '../agency/engagement-agency.ts'
import {
  askAboutVisitsOutside,
  buildVisitsGrid,
  type VisitedAgency,
  validateVisits,
} from '../agency/visit-dates.fields.ts'
import type {ComparedAudit} from '../engagement/earlier.store.ts'
import type {EngagementDetailRow} from '../engagement/engagement-file.store.ts'
import {suggestScopeFromLastAudit} from '../engagement/last-audit.panel.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import type {EngagementForImpairments} from '../team/impairment.ts'
import {auditorOptions} from '../team/team.routes.ts'
import {teamPath} from '../team/team.ts'
import {findTeamPeriod, type TeamWarning, type teamAndScopeFields} from './preparation.actions.ts'

const maxSpanDays = 366

/** An engagement, or the one that a plan item will get. */
type Audit = ComparedAudit &
  EngagementForImpairments &
  Pick<EngagementTable, 'state' | 'personDays'> &
  Partial<Pick<EngagementTable, 'scope' | 'criteria' | 'risks'>>

export async function loadTeamAndScope(
  ctx: Ctx,
  deps: Deps,
  audit: Audit,
  agencies: VisitedAgency[],
  members: EngagementDetailRow[] = [],
  slots: EngagementDetailRow[] = [],
) {
  const planned = await findApprovedPlanItem(deps.db, audit.planItemId ?? audit.id)
  const auditors = await auditorOptions(ctx, deps, audit, translatorFor(ctx))
  return {
    ...{audit, agencies, members, slots},
    auditors: auditors.map((each) => ({...each, fixed: members.some(({who}) => who === each.value)})),
    plannedAuditors: readJson(planned?.item.auditors ?? '[]'),
    plannedMonths: readJson(planned?.item.months ?? '[]'),
    planYear: planned?.plan.fiscalYear ?? audit.fiscalYear,
    lastScope: await suggestScopeFromLastAudit(deps.db, ctx.state.caller.ability, audit),
  }
}
export type TeamAndScope = Awaited<ReturnType<typeof loadTeamAndScope>>

/**
 * Proposes the plan's auditors unless the engagement has members, their first free days in the planned months unless
 * it is scheduled, and the last audit's scope or else the audit's subject.
 */
export async function suggestTeamAndScope(ctx: Ctx, deps: Deps, read: TeamAndScope) {
  const {audit, members, slots, auditors, plannedAuditors, plannedMonths, planYear, lastScope} = read
  const planned = plannedAuditors.filter((id) => auditors.some(({value, isBarred}) => value === id && !isBarred))
  const team = members.length > 0 ? members.flatMap(({who}) => who ?? []) : planned
  const {fromDay, toDay} = firstPlannedPeriod(planYear, plannedMonths, addDays(deps.clock.today(), 1))
  const need = {unitId: audit.unitId, team, days: Math.ceil(audit.personDays / team.length)}
  const isToSchedule = slots.length === 0 && team.length > 0 && fromDay && toDay
  return {
    ...(members.length > 0 ? {leadId: members.find(({more: role}) => role === 'lead')?.who} : {team, leadId: team[0]}),
    ...(isToSchedule ? await findTeamFreePeriod(deps, ctx.state.caller.ability, need, {fromDay, toDay}) : null),
    ...lastScope,
    scope: audit.scope ?? lastScope?.scope ?? `${audit.title} ปีงบประมาณ พ.ศ. ${audit.fiscalYear}`,
  }
}

export const buildTeamAndScopeWidgets = (read: TeamAndScope, state: FormState, t: Translate) => ({
  team: {options: read.auditors},
  leadId: {options: read.auditors.map(({value, label}) => ({value, label}))},
  ...(read.lastScope && {scope: {help: 'engagement.last.scope'}}),
  ...warningWidgets(read, state, t),
})

function warningWidgets({auditors}: TeamAndScope, {detail, values}: FormState, t: Translate) {
  const nameOf = ({officialId}: TeamWarning) => auditors.find(({value}) => value === officialId)?.label ?? ''
  const options = [...Map.groupBy((detail.warnings ?? []) as TeamWarning[], ({kind}) => kind)].map(([kind, some]) => ({
    value: kind,
    label: [...new Set(some.map(({message}) => t(message.key, message.values)))].join(' · '),
    help: [...new Set(some.map(nameOf))].join(', '),
  }))
  if (options.length > 0) return {accept: {options}}
  // If the form was rejected before the schedule was checked, keep the user's earlier answers to the warnings.
  return {accept: {kind: 'hidden' as const}, reason: values?.reason ? {} : null}
}

export function validateTeamAndDays(input: Partial<Input<typeof teamAndScopeFields>>, {members, slots}: TeamAndScope) {
  const {team = [], leadId} = input
  const {fromDay, toDay} = findTeamPeriod(input, slots)
  const needed = input.fromDay || input.toDay ? (['fromDay', 'toDay'] as const) : []
  const problems = needed.filter((name) => input[name] === null).map((name) => buildFieldError(name, 'form.required'))
  problems.push(...validateVisits(input.visits))
  if (leadId && !team.includes(leadId) && !members.some(({who}) => who === leadId))
    problems.push(buildFieldError('leadId', 'stage.problem.leadNotOnTeam'))
  if (!fromDay || !toDay) return problems
  if (countSpanDays({fromDay, toDay}) > maxSpanDays) problems.push(buildFieldError('toDay', 'stage.problem.overAYear'))
  return [...problems, ...(input.fromDay ? validateDateRangeOrder({fromDay, toDay}) : [])]
}

/** Asks about the visits that lie outside the team's scheduled or typed dates, and about a new scope that names an agency. */
export function askAboutRound({audit, agencies, slots}: TeamAndScope, input: Input<typeof teamAndScopeFields>) {
  const span = enclosingSpan([...slots, input].flatMap((it) => findVisitSpan(it) ?? []))
  return [
    ...askAboutVisitsOutside(agencies, input.visits, span),
    ...askAboutSharedTexts(agencies, input.scope === audit.scope ? [] : [input.scope]),
  ]
}

export function buildTeamAndScopeSections(
  {audit, agencies, members, slots, plannedMonths, planYear}: TeamAndScope,
  objectives: readonly (string | null)[],
  t: Translate,
) {
  const months = plannedMonths.map((month) => t(`audit.month.${month}`)).join(' ')
  const slotLinks = slots.map(({id, whoName, fromDay, toDay}) => ({
    label: t('stage.slot', {name: whoName ?? '', from: fromDay ?? '', to: toDay ?? ''}),
    href: slotPath(id),
  }))
  return [
    {
      title: t('engagement.part.team'),
      fields: ['team', 'leadId'],
      links: members.length > 0 ? [{label: t('stage.link.team'), href: teamPath(audit.id)}] : [],
    },
    {
      title: t('stage.section.days'),
      fields: ['fromDay', 'toDay', 'accept', 'reason'],
      note: t(months ? 'stage.note.planned' : 'engagement.fact.days', {months, count: audit.personDays}),
      links: [...slotLinks, {label: t('stage.link.schedule'), href: scheduleYearPath(planYear)}],
    },
    {
      title: t('engagementAgency.title'),
      fields: [],
      note: agencies.length > 1 ? t('engagementAgency.help.visits') : null,
      links: audit.id ? [{label: t('engagementAgency.change'), href: engagementAgenciesPath(audit.id)}] : [],
      grid: buildVisitsGrid(agencies, t),
    },
    {
      title: t('engagement.plan.title'),
      fields: ['objective', 'scope', 'criteria', 'risks'],
      texts: objectives.map((text) => ({label: t('engagement.objective.one'), text})),
    },
  ]
}
