import {canSome, type Deps, type Translate, transact, translator} from '#core'
import {forbidden, notFound} from '#lib'
import {showDocument} from '#services/documents'
import {timelineFor} from '#services/history'
import {
  type Ctx,
  callerOf,
  type FormState,
  fieldsIn,
  formPage,
  formRoute,
  optionsOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {copiedColumns} from '../copy/copy.text.ts'
import {ownProvince} from '../law.ts'
import {paperOf, paperView} from '../paper.ts'
import {type CardFor, privacyCrumb} from '../privacy.ts'
import {keepActivity} from './activity.actions.ts'
import {activitiesPath, activityPath, activityRows, activitySubject} from './activity.store.ts'
import {type Activity, activitiesOf, bases, factsOf, recordBlocks} from './activity.ts'

const field = fieldsIn('processing')
const keeps = (ctx: Ctx) => canSome(ctx.state.caller.ability, 'edit', activitySubject)
const above = (t: Translate) => [privacyCrumb(t), {label: t('processing.many'), href: activitiesPath}]
const allOf = async ({db}: Deps, t: Translate) => activitiesOf(await activityRows(db, await ownProvince(db)), t)

function badgeOf({row}: Activity, t: Translate) {
  if (!row) return {tone: 'attention', label: t('processing.open')}
  return row.ended
    ? {tone: 'neutral', label: t('processing.field.ended')}
    : {tone: 'good', label: t('processing.whole')}
}

export const activityCard: CardFor = async (deps, _caller, lang) => {
  const t = translator(lang)
  const all = (await allOf(deps, t)).filter(({row}) => !row?.ended)
  const lead = t('processing.card', {all: all.length, open: all.filter(({row}) => !row).length})
  return {title: t('processing.many'), lead, href: activitiesPath, items: []}
}

export function activityRoutes(router: Routes, deps: Deps): void {
  router.get(activitiesPath, (ctx) => showList(ctx as Ctx, deps))
  router.get(`${activitiesPath}/print`, (ctx) => showPaper(ctx as Ctx, deps))
  for (const path of [`${activitiesPath}/new`, `${activityPath(':key')}/edit`])
    formRoute(router, {
      path,
      show: (ctx, formState) => showForm(ctx, deps, formState),
      async submit(ctx) {
        const key = ctx.params.key ?? null
        const location = await transact(deps, callerOf(ctx), async (tx) =>
          activityPath(await keepActivity(tx, key, ctx.state.body)),
        )
        return {location, flash: {key: 'privacy.saved'}, ...(key === null && {created: true})}
      },
    })
  router.get(activityPath(':key'), (ctx) => showOne(ctx as Ctx, deps))
}

async function opened(ctx: Ctx, deps: Deps): Promise<Activity> {
  const found = (await allOf(deps, translatorFor(ctx))).find(({key, row}) =>
    [key, row?.id].includes(String(ctx.params.key)),
  )
  if (!found) throw notFound()
  return found
}

async function showList(ctx: Ctx, deps: Deps): Promise<void> {
  const t = translatorFor(ctx)
  const rows = (await allOf(deps, t)).map((it) => ({
    href: activityPath(it.key),
    name: it.name,
    whom: it.whom,
    where: t(it.isOwn ? 'processing.inside' : 'processing.outside'),
    badge: badgeOf(it, t),
  }))
  show(ctx, deps, 'privacy/activities', {
    title: t('processing.many'),
    crumbs: [privacyCrumb(t), {label: t('processing.many'), href: null}],
    add: keeps(ctx) ? `${activitiesPath}/new` : null,
    print: `${activitiesPath}/print`,
    rows,
  })
}

async function showOne(ctx: Ctx, deps: Deps): Promise<void> {
  const it = await opened(ctx, deps)
  const t = translatorFor(ctx)
  const {caller, lang} = ctx.state
  show(ctx, deps, 'privacy/record', {
    title: it.name,
    crumbs: [...above(t), {label: it.name, href: null}],
    badge: badgeOf(it, t),
    callout: null,
    ways: keeps(ctx) ? [{label: t('processing.edit'), href: `${activityPath(it.key)}/edit`, next: !it.row}] : [],
    cards: [
      {title: t('processing.one'), facts: factsOf(it, t)},
      {title: t('processing.columns'), facts: await copiedColumns(deps, it.key, lang)},
    ].filter(({facts}) => facts.length > 0),
    files: null,
    panels: [],
    history: it.row ? (await timelineFor(deps, caller, activitySubject, it.row.id, lang)).events : [],
  })
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  if (!keeps(ctx)) throw forbidden()
  const it = ctx.params.key === undefined ? null : await opened(ctx, deps)
  const t = translatorFor(ctx)
  const long = (name: string, max: number, more = {}) => field(name, 'textarea', {max, rows: 3, help: true, ...more})
  const fields = [
    ...(it?.isOwn ? [] : [field('name', 'text', {max: 240}), long('whom', 1000), long('held', 2000)]),
    long('purpose', 2000),
    field('basis', 'radios', {options: optionsOf(bases, 'processing.basis', t)}),
    long('law', 1000, {optional: true}),
    long('recipients', 2000),
    long('keeping', 1000),
    long('safeguards', 2000, {optional: true}),
    ...(it && !it.isOwn ? [field('ended', 'checkbox', {optional: true})] : []),
  ]
  const back = it ? activityPath(it.key) : activitiesPath
  const place = {
    title: it?.name ?? t('processing.add'),
    above: above(t),
    lead: it?.isOwn ? t('processing.ownLead', {whom: it.whom, held: it.held}) : t('processing.outsideLead'),
    verb: t('privacy.save'),
    action: `${back}/${it ? 'edit' : 'new'}`,
    back,
    version: it?.row?.version ?? 0,
  }
  const {version: _, ended, ...typed} = it?.row ?? {version: 0, ended: 0}
  show(
    ctx,
    deps,
    'form',
    formPage(place, fields, formState, t, {...typed, ended: ended ? 'yes' : null}),
    formState.status,
  )
}

async function showPaper(ctx: Ctx, deps: Deps): Promise<void> {
  const t = translator('th')
  const blocks = recordBlocks(await allOf(deps, t), t)
  const sheet = {title: t('processing.many'), on: deps.clock.today(), back: activitiesPath, blocks}
  await showDocument(ctx, deps, paperView, (await paperOf(deps, deps.db, await ownProvince(deps.db), sheet)).model)
}
