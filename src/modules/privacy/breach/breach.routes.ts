import {type Action, canSome, type Deps, type Translate, transact} from '#core'
import {codeOf, conflict, forbidden, notFound} from '#lib'
import {showDestroyed} from '#services/disposal'
import {showIssued} from '#services/documents'
import {filesFor, uploadsOf} from '#services/files'
import {timelineFor} from '#services/history'
import {formatDay, formatInstant} from '#thai'
import {
  type Ctx,
  callerOf,
  changing,
  type FormState,
  formPage,
  formRoute,
  listPage,
  panelsOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {opening} from '../opening.ts'
import {privacyCrumb} from '../privacy.ts'
import {recordBreach, takeStep} from './breach.actions.ts'
import {breachBadge, breachCrumbs, breachPage} from './breach.page.ts'
import {noticePaper, tellingPaper} from './breach.papers.ts'
import {factFields, type StepName, stepNames, steps} from './breach.steps.ts'
import {breaches} from './breach.store.ts'
import {breachesPath, breachPath, breachSubject} from './breach.ts'

const one = breachPath(':id')

const openedOrRest = opening(breaches, breachSubject)

/** A breach that is destroyed has neither steps nor papers. */
async function opened(ctx: Ctx, deps: Deps, action?: Action<'DataBreach'>) {
  const row = await openedOrRest(ctx, deps, action)
  if (row.destroyedOn) throw notFound()
  return row
}

function stepOf(ctx: Ctx): StepName {
  const name = stepNames.find((each) => each === ctx.params.step)
  if (!name) throw notFound()
  return name
}

const placeOf = (name: string, back: string, t: Translate) => ({
  title: t(`dataBreach.step.${name}.title`),
  lead: t(`dataBreach.step.${name}.lead`),
  verb: t('privacy.save'),
  above: breachCrumbs(t),
  action: `${back}/${name}`,
  back,
})

export function breachRoutes(router: Routes, deps: Deps): void {
  router.get(breachesPath, (ctx) => showList(ctx as Ctx, deps))
  formRoute(router, {
    path: `${breachesPath}/new`,
    async show(ctx, formState) {
      if (!canSome(ctx.state.caller.ability, 'edit', breachSubject)) throw forbidden()
      const t = translatorFor(ctx)
      const values = {knownOn: formatDay(deps.clock.today(), 'th', 'numeric'), risk: 'some'}
      show(
        ctx,
        deps,
        'form',
        formPage(placeOf('new', breachesPath, t), factFields(null, t), formState, t, values),
        formState.status,
      )
    },
    async submit(ctx) {
      const location = await transact(deps, callerOf(ctx), async (tx) =>
        breachPath(await recordBreach(tx, deps, ctx.state.body)),
      )
      return {location, flash: {key: 'privacy.saved'}, created: true}
    },
  })
  router.get(one, (ctx) => showBreach(ctx as Ctx, deps))
  for (const [name, paper] of Object.entries({notice: noticePaper, telling: tellingPaper}))
    router.get(`${one}/papers/${name}`, async (ctx) =>
      showIssued(ctx as Ctx, deps, paper, (await opened(ctx as Ctx, deps)).id),
    )
  formRoute(router, {
    path: `${one}/:step`,
    show: (ctx, formState) => showStep(ctx, deps, formState),
    submit: (ctx) =>
      changing(opened, breachPath)(ctx, deps, 'privacy.saved', (tx, id) =>
        takeStep(tx, deps, id, stepOf(ctx), {body: ctx.state.body, uploads: uploadsOf(ctx.state.uploads)}),
      ),
  })
}

async function showStep(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const name = stepOf(ctx)
  const t = translatorFor(ctx)
  const {action, offered, fields, values} = steps[name]
  const row = await opened(ctx, deps, action)
  if (!offered(row) && formState.values === null) throw conflict('dataBreach.problem.notNow')
  const back = breachPath(row.id)
  const above = [...breachCrumbs(t), {label: row.title, href: back}]
  const place = {...placeOf(name, back, t), above, ...(action === 'edit' && {version: row.version})}
  show(
    ctx,
    deps,
    'form',
    formPage(place, fields(row, t), formState, t, values(row, deps.clock.today())),
    formState.status,
  )
}

async function showList(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  if (!canSome(caller.ability, 'know', breachSubject)) throw notFound()
  const rows = await breaches.all(deps.db, caller.ability).orderBy('knownAt', 'desc').execute()
  const items = rows.map((row) => ({
    href: breachPath(row.id),
    name: row.title,
    known: formatInstant(row.knownAt, lang),
    risk: t(`dataBreach.risk.${row.risk}`),
    badge: breachBadge(row, deps, t),
  }))
  const place = {
    title: t('dataBreach.many'),
    crumbs: [privacyCrumb(t), {label: t('dataBreach.many'), href: null}],
    lead: t('dataBreach.lead'),
    add: canSome(caller.ability, 'edit', breachSubject) ? `${breachesPath}/new` : null,
    addLabel: t('dataBreach.step.new.title'),
    empty: {why: t('dataBreach.none'), todo: null, action: null},
  }
  const page = listPage(
    place,
    'dataBreach.field.title',
    items,
    [
      {label: 'dataBreach.field.knownAt', of: (it) => it.known, as: 'nowrap'},
      {label: 'dataBreach.field.risk', of: (it) => it.risk},
      {label: 'privacy.state', of: (it) => it.badge},
    ],
    t,
  )
  show(ctx, deps, 'list', page)
}

async function showBreach(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await openedOrRest(ctx, deps)
  const {caller, lang} = ctx.state
  const {id, destroyedOn} = row
  if (destroyedOn) {
    const t = translatorFor(ctx)
    const title = `${t('dataBreach.one')} ${codeOf(id)}`
    return showDestroyed(ctx, deps, {subject: breachSubject, id, title, above: breachCrumbs(t), destroyedOn})
  }
  const [page, files, panels, history] = await Promise.all([
    breachPage(deps, row, caller.ability, lang),
    filesFor(deps, breachSubject, row.id, translatorFor(ctx)),
    panelsOf(deps, caller, {subject: breachSubject, id: row.id}, lang),
    timelineFor(deps, caller, breachSubject, row.id, lang),
  ])
  show(ctx, deps, 'privacy/record', {...page, files, panels, history: history.events})
}
