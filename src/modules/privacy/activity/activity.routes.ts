import {canSome, type Deps, type Translate, translator} from '#core'
import {forbidden, notFound} from '#lib'
import {showDocument} from '#services/documents'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {type Ctx, formGroup, pageHead, type Routes, show, translatorFor} from '#web'
import {describePersonalDataColumns} from '../copy/copy.text.ts'
import {requireOwnProvinceId} from '../law.ts'
import {buildPrivacyDocument, privacyDocumentView} from '../paper.ts'
import {type PrivacyCardBuilder, privacyCrumb} from '../privacy.ts'
import {processingActivityFields, saveProcessingActivity} from './activity.actions.ts'
import {loadProcessingActivities, processingActivityBadge, processingActivityList} from './activity.list.ts'
import {processingActivitiesPath, processingActivityPath, processingActivitySubject} from './activity.store.ts'
import {buildProcessingRecordBlocks, describeProcessingActivity, type ProcessingActivity} from './activity.ts'

const canEdit = (ctx: Ctx) => canSome(ctx.state.caller.ability, 'edit', processingActivitySubject)
const above = (t: Translate) => [privacyCrumb(t), {label: t('processing.many'), href: processingActivitiesPath}]

export const processingActivityCard: PrivacyCardBuilder = async (deps, _caller, lang) => {
  const t = translator(lang)
  const all = (await loadProcessingActivities(deps, t)).filter(({row}) => !row?.ended)
  const lead = t('processing.card', {all: all.length, open: all.filter(({row}) => !row).length})
  return {title: t('processing.many'), lead, href: processingActivitiesPath, items: []}
}

export function processingActivityRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, processingActivityList)
  router.get(`${processingActivitiesPath}/print`, (ctx) => showPrint(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'processing',
    flashOf: () => 'privacy.saved',
    above: (_, t) => above(t),
  })
  form('new', {
    path: `${processingActivitiesPath}/new`,
    async load(ctx) {
      if (!canEdit(ctx)) throw forbidden()
    },
    fields: processingActivityFields,
    adapt: () => ({ended: null}),
    version: () => 0,
    page: (_, t) => ({title: t('processing.add'), lead: t('processing.outsideLead'), verb: t('privacy.save')}),
    run: (tx, _, input) => saveProcessingActivity(tx, null, input, 0),
    redirect: processingActivityPath,
    created: true,
  })
  form('edit', {
    path: `${processingActivityPath(':key')}/edit`,
    load(ctx) {
      if (!canEdit(ctx)) throw forbidden()
      return requireActivity(ctx, deps)
    },
    fields: processingActivityFields,
    adapt: ({isOwn}) => (isOwn ? {name: null, whom: null, held: null, ended: null} : {}),
    merges: true,
    values: ({row}) => row ?? {},
    version: ({row}) => row?.version ?? 0,
    page: ({key, name, isOwn, whom, held}, t) => ({
      title: name,
      lead: isOwn ? t('processing.ownLead', {whom, held}) : t('processing.outsideLead'),
      verb: t('privacy.save'),
      action: `${processingActivityPath(key)}/edit`,
      back: processingActivityPath(key),
    }),
    run: (tx, {key}, input, {version}) => saveProcessingActivity(tx, key, input, version),
    redirect: processingActivityPath,
  })
  router.get(processingActivityPath(':key'), (ctx) => showOne(ctx, deps))
}

async function requireActivity(ctx: Ctx, deps: Deps): Promise<ProcessingActivity> {
  const found = (await loadProcessingActivities(deps, translatorFor(ctx))).find(({key, row}) =>
    [key, row?.id].includes(String(ctx.params.key)),
  )
  if (!found) throw notFound()
  return found
}

async function showOne(ctx: Ctx, deps: Deps): Promise<void> {
  const it = await requireActivity(ctx, deps)
  const t = translatorFor(ctx)
  const {caller, lang} = ctx.state
  show(ctx, deps, 'privacy/record', {
    ...pageHead(it.name, ...above(t)),
    badge: processingActivityBadge(it, t),
    callout: null,
    ways: canEdit(ctx)
      ? [{label: t('processing.edit'), href: `${processingActivityPath(it.key)}/edit`, next: !it.row}]
      : [],
    cards: [
      {title: t('processing.one'), facts: describeProcessingActivity(it, t)},
      {title: t('processing.columns'), facts: await describePersonalDataColumns(deps, it.key, lang), isLong: true},
    ].filter(({facts}) => facts.length > 0),
    files: null,
    panels: [],
    history: it.row ? (await loadTimeline(deps, caller, processingActivitySubject, it.row.id, lang)).events : [],
  })
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const t = translator('th')
  const blocks = buildProcessingRecordBlocks(await loadProcessingActivities(deps, t), t)
  const sheet = {title: t('processing.many'), on: deps.clock.today(), back: processingActivitiesPath, blocks}
  await showDocument(
    ctx,
    deps,
    privacyDocumentView,
    (await buildPrivacyDocument(deps, deps.db, await requireOwnProvinceId(deps.db), sheet)).model,
  )
}
