import {can, type Deps} from '#core'
import {notFound} from '#lib'
import {type Ctx, field, formGroup, type Routes, readerOf, show} from '#web'
import {above, assertWorks, engagementOf, fileOf} from '../programme/programme-reading.ts'
import {hoursWithdrawal, recordHours} from './work-hours.actions.ts'
import {hoursFields} from './work-hours.fields.ts'
import {hoursPage} from './work-hours.page.ts'
import {formatHours, hoursPath} from './work-hours.ts'

const base = hoursPath(':id')

/** The hours worked on an engagement by each person, beside the person-days planned. */
export function hoursRoutes(router: Routes, deps: Deps): void {
  router.get(base, (ctx) => showHours(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'programme.hours',
    keyOf: (name) => `programme.hours.${name}`,
    load: (ctx: Ctx) => engagementOf(ctx, deps),
    above: (engagement, t) => [
      ...above(engagement, t),
      {label: t('programme.hours.title'), href: hoursPath(engagement.id)},
    ],
  })
  form('new', {
    path: `${base}/new`,
    postTo: base,
    fields: hoursFields,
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
      hoursWithdrawal.run(tx, deps, {id: param('hours'), parentId: id, version: null}, input),
    flash: 'programme.hours.said.removed',
  })
}

async function showHours(ctx: Ctx, deps: Deps): Promise<void> {
  show(ctx, deps, 'audit/hours/index', hoursPage(await fileOf(ctx, deps), readerOf(ctx, deps)))
}

/** Shows a form only to the team. When it is sent, the action checks that without reading the whole file. */
async function recordsForTeam(ctx: Ctx, deps: Deps) {
  const opened = await fileOf(ctx, deps)
  assertWorks(opened, readerOf(ctx, deps))
  return opened.file.small
}
