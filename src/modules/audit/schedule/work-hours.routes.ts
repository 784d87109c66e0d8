import {can, type Deps} from '#core'
import {notFound} from '#lib'
import {type Ctx, changing, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {engagementsPath} from '../engagement/engagement.ts'
import {assertWorks, engagementOf, engagementReaderOf, type FileRead, fileOf} from '../programme/programme-reading.ts'
import {recordHours, removeHours} from './work-hours.actions.ts'
import {hoursPage, hoursRemovalPage, newHoursPage} from './work-hours.page.ts'
import {hoursForm, hoursPath, hoursRemoval} from './work-hours.ts'

/** Runs a change on the record named by the address. */
const change = changing(engagementOf, hoursPath, 'programme.hours.said.')

const base = `${engagementsPath}/:id/hours`

/** The hours worked on an engagement by each person, beside the person-days planned. */
export function hoursRoutes(router: Routes, deps: Deps): void {
  router.get(base, (ctx) => showHours(ctx as Ctx, deps))
  formRoute(router, {
    path: `${base}/new`,
    action: base,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'recorded', (tx, id) => recordHours(tx, id, readForm(hoursForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${base}/:hours/removal`,
    show: (ctx, formState) => showRemoval(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'removed', (tx, id) =>
        removeHours(tx, id, String(ctx.params.hours), readForm(hoursRemoval, ctx.state.body)),
      ),
  })
}

async function showHours(ctx: Ctx, deps: Deps): Promise<void> {
  show(ctx, deps, 'audit/hours/index', hoursPage(await fileOf(ctx, deps), engagementReaderOf(ctx, deps)))
}

async function workedOn(ctx: Ctx, deps: Deps): Promise<FileRead> {
  const read = await fileOf(ctx, deps)
  assertWorks(read, engagementReaderOf(ctx, deps))
  return read
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {engagement, file} = await workedOn(ctx, deps)
  const {ability, actor} = ctx.state.caller
  const names = new Map(file.small.member.map(({who, whoName}) => [who ?? '', whoName ?? '']))
  const own = actor.officialId
  if (own !== null && !names.has(own)) names.set(own, actor.name)
  const leads = can(ability, 'lead', 'Engagement', engagement)
  const people = leads ? [...names].map(([value, label]) => ({value, label})) : []
  const page = newHoursPage({engagement, people, own, today: deps.clock.today()}, formState, translatorFor(ctx))
  show(ctx, deps, 'form', page, formState.status)
}

async function showRemoval(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {engagement, file} = await workedOn(ctx, deps)
  const row = file.small.hours.find(({id}) => id === ctx.params.hours)
  if (!row) throw notFound()
  const taken = {
    engagement,
    id: row.id,
    workedOn: row.fromDay ?? '',
    minutes: Number(row.amount ?? 0),
    name: row.whoName ?? '',
  }
  show(ctx, deps, 'form', hoursRemovalPage(taken, formState, translatorFor(ctx)), formState.status)
}
