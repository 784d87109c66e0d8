import {can, type Deps} from '#core'
import {notFound} from '#lib'
import {
  type Ctx,
  field,
  formGroup,
  getPageViewerContext,
  type PageViewerContextWithActor,
  pageHead,
  type Routes,
  show,
} from '#web'
import {
  assertCanWorkOnEngagement,
  canWorkOnEngagement,
  type EngagementWithDetails,
  loadEngagementWithDetails,
  loadRequestedEngagement,
  programmeEngagementCrumbs,
} from '../../fieldwork/programme/programme-loaders.ts'
import {actualDaysPath, takesActualDays} from './actual-days.ts'
import {recordHours, workHoursWithdrawal} from './work-hours.actions.ts'
import {workHoursFields} from './work-hours.fields.ts'
import {formatHours, formatWorkDays, hoursPath, isHoursEntryRemovable, totalWorkByAuditor} from './work-hours.ts'

function hoursPage({engagement, file}: EngagementWithDetails, reader: PageViewerContextWithActor) {
  const {ability, actor, today, t} = reader
  const works = canWorkOnEngagement(file, reader)
  const leads = can(ability, 'lead', 'Engagement', engagement)
  const base = hoursPath(engagement.id)
  const rows = [...file.small.hours].sort((a, b) => ((a.fromDay ?? '') < (b.fromDay ?? '') ? 1 : -1))
  const minutes = rows.reduce((sum, {amount}) => sum + Number(amount ?? 0), 0)
  return {
    ...pageHead(t('programme.hours.title'), ...programmeEngagementCrumbs(engagement, t)),
    lead: t('programme.hours.lead', {
      hours: formatHours(minutes),
      days: formatWorkDays(minutes),
      planned: engagement.personDays,
    }),
    team: works && leads && takesActualDays(engagement) ? actualDaysPath(engagement.id) : null,
    add: works ? `${base}/new` : null,
    people: totalWorkByAuditor(file.small).map(({name, minutes: own, plannedDays}) => ({
      name,
      hours: formatHours(own),
      days: formatWorkDays(own),
      planned: plannedDays,
    })),
    items: rows.map((row) => ({
      id: row.id,
      workedOn: row.fromDay,
      name: row.whoName,
      hours: formatHours(Number(row.amount ?? 0)),
      what: row.words ?? t('actualDays.what'),
      removal:
        works && (leads || row.who === actor.officialId) && isHoursEntryRemovable(row.fromDay ?? '', today)
          ? `${base}/${row.id}/removal`
          : null,
    })),
    next: null,
    total: rows.length,
    empty: {
      why: t('programme.hours.none'),
      todo: null,
      action: works ? {label: t('programme.hours.new.title'), href: `${base}/new`} : null,
    },
  }
}

const base = hoursPath(':id')

/** The hours worked on an engagement by each person, beside the person-days planned. */
export function hoursRoutes(router: Routes, deps: Deps): void {
  router.get(base, (ctx) => showHours(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'programme.hours',
    keyOf: (name) => `programme.hours.${name}`,
    load: (ctx: Ctx) => loadRequestedEngagement(ctx, deps),
    above: (engagement, t) => [
      ...programmeEngagementCrumbs(engagement, t),
      {label: t('programme.hours.title'), href: hoursPath(engagement.id)},
    ],
  })
  form('new', {
    path: `${base}/new`,
    postTo: base,
    fields: workHoursFields,
    async widgets(engagement, _, ctx) {
      const {member} = await recordsForTeam(ctx, deps)
      const {ability, actor} = ctx.state.caller
      const names = new Map(member.map(({who, whoName}) => [who ?? '', whoName ?? '']))
      if (actor.officialId !== null && !names.has(actor.officialId)) names.set(actor.officialId, actor.name)
      const chooses = names.size > 0 && can(ability, 'lead', 'Engagement', engagement)
      return {officialId: chooses ? {options: [...names].map(([value, label]) => ({value, label}))} : null}
    },
    values: (_, {state}) => ({officialId: state.caller.actor.officialId, workedOn: deps.clock.today()}),
    lead: ({title}) => ({title}),
    run: (tx, {id}, input) => recordHours(tx, id, input),
    flash: 'programme.hours.said.recorded',
  })
  form('removal', {
    path: `${base}/:hours/removal`,
    fields: {reason: field.textarea(2000, {label: 'programme.field.reason'})},
    async lead(_engagement, _t, ctx) {
      const row = (await recordsForTeam(ctx, deps)).hours.find(({id}) => id === ctx.params.hours)
      if (!row) throw notFound()
      return {name: row.whoName ?? '', day: row.fromDay ?? '', hours: formatHours(Number(row.amount ?? 0))}
    },
    run: (tx, {id}, input, {param}) =>
      workHoursWithdrawal.run(tx, deps, {id: param('hours'), parentId: id, version: null}, input),
    flash: 'programme.hours.said.removed',
  })
}

async function showHours(ctx: Ctx, deps: Deps): Promise<void> {
  show(
    ctx,
    deps,
    'audit/hours/index',
    hoursPage(await loadEngagementWithDetails(ctx, deps), getPageViewerContext(ctx, deps)),
  )
}

/**
 * Loads an engagement's records for displaying a form, and checks that the user is on the engagement's team. When the
 * form is submitted, the action checks team membership itself, without loading all these records.
 */
async function recordsForTeam(ctx: Ctx, deps: Deps) {
  const opened = await loadEngagementWithDetails(ctx, deps)
  assertCanWorkOnEngagement(opened, getPageViewerContext(ctx, deps))
  return opened.file.small
}
