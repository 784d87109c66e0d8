// The combined form that prepares an engagement: its team, audit dates, scope and notice.

import type {Deps, Translate} from '#core'
import {readJson} from '#lib'
import {listDuplicateRegistryNumberQuestions, signedOriginalFields} from '#services/documents'
import {type Ctx, type FormState, type Input, type Routes, translatorFor} from '#web'
import {buildFieldError} from '#web/fields'
import {validateDateRangeOrder} from '../../planning/auditor/auditor.fields.ts'
import {findApprovedPlanItem} from '../../planning/plan/annual-audit-plan.store.ts'
import {scheduleYearPath, slotPath} from '../../planning/schedule/slot.ts'
import {countSpanDays} from '../../planning/schedule/working-time.ts'
import {createHasAuditorsCheck} from '../../set-up.ts'
import {engagementLineageId, engagementPath} from '../engagement/engagement.ts'
import {suggestScopeFromLastAudit} from '../engagement/last-audit.panel.ts'
import {auditNoticeLetter, buildAuditNoticeDateWarnings} from '../engagement/notice.page.ts'
import {auditorOptions} from '../team/team.routes.ts'
import {teamPath} from '../team/team.ts'
import {
  currentAndFutureMembers,
  hasScheduledDaysFrom,
  preparationFields,
  prepareEngagement,
  type TeamWarning,
} from './preparation.actions.ts'
import {
  assertCombinedVersionUnchanged,
  buildDraftDocumentLinks,
  calculateCombinedVersion,
  createEngagementStageForms,
  loadEngagementForStageForm,
  requireEngagementState,
  sectionedFormView,
  validateNoFutureDates,
  validateSignedOriginal,
} from './stage-form.ts'

const maxSpanDays = 366

type Loaded = Awaited<ReturnType<typeof load>>

async function load(ctx: Ctx, deps: Deps) {
  const {engagement, file} = await loadEngagementForStageForm(ctx, deps, 'lead')
  const planned = await findApprovedPlanItem(deps.db, engagementLineageId(engagement))
  const members = currentAndFutureMembers(file, deps.clock.today())
  const auditors = await auditorOptions(ctx, deps, engagement, translatorFor(ctx))
  return {
    engagement,
    file,
    members,
    auditors: auditors.map((each) => ({...each, fixed: members.some(({who}) => who === each.value)})),
    plannedAuditors: readJson(planned?.item.auditors ?? '[]'),
    plannedMonths: readJson(planned?.item.months ?? '[]'),
    planYear: planned?.plan.fiscalYear ?? engagement.fiscalYear,
    lastScope: await suggestScopeFromLastAudit(deps.db, ctx.state.caller.ability, engagement),
    version: calculateCombinedVersion(engagement.version, members, file.small.slot),
  }
}

export function preparationRoutes(router: Routes, deps: Deps): void {
  createEngagementStageForms(router, deps)('preparation', {
    path: `${engagementPath(':id')}/preparation`,
    load: (ctx: Ctx) => load(ctx, deps),
    requireOpen(read, ctx) {
      requireEngagementState(read, 'planned')
      return createHasAuditorsCheck(deps)(read, ctx)
    },
    fields: preparationFields,
    adapt: ({file}) => (file.small.objective.length > 0 ? {objective: null} : {}),
    widgets: (read, t, _, state) => ({
      team: {options: read.auditors},
      leadId: {options: read.auditors.map(({value, label}) => ({value, label}))},
      ...(read.lastScope && {scope: {help: 'engagement.last.scope'}}),
      ...dayWidgets(read, deps.clock.today()),
      ...warningWidgets(read, state, t),
    }),
    values: ({engagement}) => engagement,
    suggest: (read) => ({...suggestTeam(read), ...read.lastScope, notify: true, onDay: deps.clock.today()}),
    version: (read) => read.version,
    ...sectionedFormView(buildSections),
    check: (input, read) => [
      ...validatePreparation(input, read),
      ...validateSignedOriginal(input, input.notify),
      ...validateNoFutureDates({onDay: input.onDay}, deps.clock.today()),
    ],
    async questions({engagement, file}, {notify, letter, onDay, fromDay}) {
      if (!notify || !onDay) return []
      return [
        ...buildAuditNoticeDateWarnings([...file.small.slot, {fromDay}], onDay),
        ...(await listDuplicateRegistryNumberQuestions(deps.db, letter, onDay, {
          kind: auditNoticeLetter.name,
          subjectId: engagement.id,
        })),
      ]
    },
    async run(tx, read, input, {version}) {
      requireEngagementState(read, 'planned')
      assertCombinedVersionUnchanged(read, version)
      await prepareEngagement(tx, deps, read.file, input)
      return input.notify
    },
    flash: (isNotified) => (isNotified ? 'engagement.said.notified' : 'stage.form.preparation.said'),
  })
}

/** Suggests the annual plan's auditors as the team, unless the engagement already has members. */
function suggestTeam({members, auditors, plannedAuditors}: Loaded) {
  if (members.length > 0) return {leadId: members.find(({more: role}) => role === 'lead')?.who}
  const team = plannedAuditors.filter((id) => auditors.some(({value, isBarred}) => value === id && !isBarred))
  return {team, leadId: team[0]}
}

function dayWidgets({file: {small}, auditors}: Loaded, today: string) {
  if (small.slot.length === 0) return {}
  const allHaveDays = auditors.every(({value}) => hasScheduledDaysFrom(small, value, today))
  const widget = allHaveDays ? null : {neededWhen: 'stage.needed.unscheduled'}
  return {fromDay: widget, toDay: widget}
}

function warningWidgets({auditors}: Loaded, {detail, values}: FormState, t: Translate) {
  const options = ((detail.warnings ?? []) as TeamWarning[]).map(({value, officialId, message}) => ({
    value,
    label: auditors.find((each) => each.value === officialId)?.label ?? '',
    help: t(message.key, message.values),
  }))
  if (options.length > 0) return {accept: {options}}
  // If the form was rejected before the schedule was checked, keep the user's earlier answers to the warnings.
  return {accept: {kind: 'hidden' as const}, reason: values?.reason ? {} : null}
}

function validatePreparation(input: Partial<Input<typeof preparationFields>>, {members}: Loaded) {
  const {team = [], leadId, fromDay, toDay, notify} = input
  const needed = [
    ...(fromDay || toDay ? (['fromDay', 'toDay'] as const) : []),
    ...(notify ? (['scope', 'letter', 'onDay'] as const) : []),
  ]
  const problems = needed.filter((name) => input[name] === null).map((name) => buildFieldError(name, 'form.required'))
  if (leadId && !team.includes(leadId) && !members.some(({who}) => who === leadId))
    problems.push(buildFieldError('leadId', 'stage.problem.leadNotOnTeam'))
  if (!fromDay || !toDay) return problems
  if (countSpanDays({fromDay, toDay}) > maxSpanDays) problems.push(buildFieldError('toDay', 'stage.problem.overAYear'))
  return [...problems, ...validateDateRangeOrder({fromDay, toDay})]
}

function buildSections({engagement, file: {small}, members, plannedMonths, planYear}: Loaded, t: Translate) {
  const months = plannedMonths.map((month) => t(`audit.month.${month}`)).join(' ')
  const slots = small.slot.map(({id, whoName, fromDay, toDay}) => ({
    label: t('stage.slot', {name: whoName ?? '', from: fromDay ?? '', to: toDay ?? ''}),
    href: slotPath(id),
  }))
  return [
    {
      title: t('engagement.part.team'),
      fields: ['team', 'leadId'],
      links: members.length > 0 ? [{label: t('stage.link.team'), href: teamPath(engagement.id)}] : [],
    },
    {
      title: t('stage.section.days'),
      fields: ['fromDay', 'toDay', 'accept', 'reason'],
      note: t(months ? 'stage.note.planned' : 'engagement.fact.days', {months, count: engagement.personDays}),
      links: [...slots, {label: t('stage.link.schedule'), href: scheduleYearPath(planYear)}],
    },
    {
      title: t('engagement.plan.title'),
      fields: ['objective', 'scope', 'criteria', 'risks'],
      texts: small.objective.map(({words: text}) => ({label: t('engagement.objective.one'), text})),
    },
    {
      title: t('stage.section.notice'),
      fields: ['notify', 'letter', 'onDay', ...Object.keys(signedOriginalFields)],
      links: buildDraftDocumentLinks(
        t,
        auditNoticeLetter.name,
        engagement.id,
        `${engagementPath(engagement.id)}/notice/print`,
      ),
    },
  ]
}
