import {canSome, type Deps, type Translate, translator} from '#core'
import {forbidden, notFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {showDocument} from '#services/documents'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {type Ctx, formGroup, pageHead, type Routes, show, translatorFor} from '#web'
import {copiedColumns} from '../copy/copy.text.ts'
import {ownProvince} from '../law.ts'
import {documentOf, documentView} from '../paper.ts'
import {type CardFor, privacyCrumb} from '../privacy.ts'
import {activityFields, saveProcessingActivity} from './activity.actions.ts'
import {activitiesPath, activityPath, activityRows, activitySubject} from './activity.store.ts'
import {type Activity, activitiesOf, factsOf, recordBlocks} from './activity.ts'

const canEdit = (ctx: Ctx) => canSome(ctx.state.caller.ability, 'edit', activitySubject)
const above = (t: Translate) => [privacyCrumb(t), {label: t('processing.many'), href: activitiesPath}]
/** Lists all processing activities. Before the units are imported, only the built-in activities exist. */
async function allOf({db}: Deps, t: Translate) {
  const unitId = await provinceUnit(db)
  return activitiesOf(unitId === null ? [] : await activityRows(db, unitId), t)
}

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
  listRoutes(router, deps, {path: activitiesPath, view: 'privacy/activities', page: (ctx) => loadList(ctx, deps)})
  router.get(`${activitiesPath}/print`, (ctx) => showPrint(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'processing',
    flashOf: () => 'privacy.saved',
    above: (_, t) => above(t),
  })
  form('new', {
    path: `${activitiesPath}/new`,
    async load(ctx) {
      if (!canEdit(ctx)) throw forbidden()
    },
    fields: activityFields,
    adapt: () => ({ended: null}),
    version: () => 0,
    page: (_, t) => ({title: t('processing.add'), lead: t('processing.outsideLead'), verb: t('privacy.save')}),
    run: (tx, _, input) => saveProcessingActivity(tx, null, input, 0),
    redirect: activityPath,
    created: true,
  })
  form('edit', {
    path: `${activityPath(':key')}/edit`,
    load(ctx) {
      if (!canEdit(ctx)) throw forbidden()
      return opened(ctx, deps)
    },
    fields: activityFields,
    adapt: ({isOwn}) => (isOwn ? {name: null, whom: null, held: null, ended: null} : {}),
    merges: true,
    values: ({row}) => row ?? {},
    version: ({row}) => row?.version ?? 0,
    page: ({key, name, isOwn, whom, held}, t) => ({
      title: name,
      lead: isOwn ? t('processing.ownLead', {whom, held}) : t('processing.outsideLead'),
      verb: t('privacy.save'),
      action: `${activityPath(key)}/edit`,
      back: activityPath(key),
    }),
    run: (tx, {key}, input, {version}) => saveProcessingActivity(tx, key, input, version),
    redirect: activityPath,
  })
  router.get(activityPath(':key'), (ctx) => showOne(ctx, deps))
}

async function opened(ctx: Ctx, deps: Deps): Promise<Activity> {
  const found = (await allOf(deps, translatorFor(ctx))).find(({key, row}) =>
    [key, row?.id].includes(String(ctx.params.key)),
  )
  if (!found) throw notFound()
  return found
}

async function loadList(ctx: Ctx, deps: Deps) {
  const t = translatorFor(ctx)
  const rows = (await allOf(deps, t)).map((it) => ({
    href: activityPath(it.key),
    name: it.name,
    whom: it.whom,
    where: t(it.isOwn ? 'processing.inside' : 'processing.outside'),
    badge: badgeOf(it, t),
  }))
  return {
    ...pageHead(t('processing.many'), privacyCrumb(t)),
    add: canEdit(ctx) ? `${activitiesPath}/new` : null,
    print: `${activitiesPath}/print`,
    rows,
  }
}

async function showOne(ctx: Ctx, deps: Deps): Promise<void> {
  const it = await opened(ctx, deps)
  const t = translatorFor(ctx)
  const {caller, lang} = ctx.state
  show(ctx, deps, 'privacy/record', {
    ...pageHead(it.name, ...above(t)),
    badge: badgeOf(it, t),
    callout: null,
    ways: canEdit(ctx) ? [{label: t('processing.edit'), href: `${activityPath(it.key)}/edit`, next: !it.row}] : [],
    cards: [
      {title: t('processing.one'), facts: factsOf(it, t)},
      {title: t('processing.columns'), facts: await copiedColumns(deps, it.key, lang)},
    ].filter(({facts}) => facts.length > 0),
    files: null,
    panels: [],
    history: it.row ? (await timelineFor(deps, caller, activitySubject, it.row.id, lang)).events : [],
  })
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const t = translator('th')
  const blocks = recordBlocks(await allOf(deps, t), t)
  const sheet = {title: t('processing.many'), on: deps.clock.today(), back: activitiesPath, blocks}
  await showDocument(
    ctx,
    deps,
    documentView,
    (await documentOf(deps, deps.db, await ownProvince(deps.db), sheet)).model,
  )
}
