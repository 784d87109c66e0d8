import {can, canSome, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {directoryFor} from '#modules/personnel'
import {deletedById, showDeleted} from '#services/disposal'
import {filesFor} from '#services/files'
import {timelineFor} from '#services/history'
import {
  type Ctx,
  callerOf,
  type FormState,
  fieldsIn,
  formPage,
  formRoute,
  optionsOf,
  panelsOf,
  queryOf,
  type Routes,
  show,
} from '#web'
import {giftTabs} from '../gift/gift.page.ts'
import {readerOf} from '../gift/gift.routes.ts'
import {giftLaw} from '../gift/law.ts'
import {agencyOptions} from '../gift/report.ts'
import {recordFormRoutes, requestedRow} from '../record-form.ts'
import {declareInterest, holderOf, interestForms, postChangeForms} from './interest.actions.ts'
import {badgeOf, interestsCard, listOfPostChanges, postChangePage} from './interest.page.ts'
import {interests, ownInterests, postChanges} from './interest.store.ts'
import {
  holders,
  interestSubject,
  interestsOfPath,
  interestsPath,
  natures,
  postChangePath,
  postChangeSubject,
} from './interest.ts'

export function interestRoutes(router: Routes, deps: Deps): void {
  router.get(interestsPath, (ctx) => showList(ctx, deps))
  router.get(interestsOfPath(':id'), (ctx) => showAsked(ctx, deps))
  formRoute(router, {
    path: `${interestsOfPath(':id')}/new`,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    async submit(ctx) {
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        await declareInterest(tx, String(ctx.params.id), ctx.state.body)
        return backOf(ctx)
      })
      return {location, flash: {key: 'interest.said'}, created: true}
    },
  })
  recordFormRoutes(router, deps, interestForms)
  router.get(postChangePath(':id'), (ctx) => showPostChange(ctx, deps))
  recordFormRoutes(router, deps, postChangeForms)
}

function fromOf(ctx: Ctx): string | null {
  const {from} = queryOf(ctx)
  return typeof from === 'string' && idPattern.test(from) ? from : null
}

const backOf = (ctx: Ctx, from = fromOf(ctx)) => (from ? postChangePath(from) : interestsOfPath(String(ctx.params.id)))

/** Whoever may see only his own finds these here. */
async function showList(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = readerOf(ctx)
  const ownId = ctx.state.caller.actor.officialId
  const {db} = deps
  if (!canSome(reader.ability, 'list', interestSubject)) {
    if (!ownId) throw notFound()
    return showInterests(ctx, deps, ownId)
  }
  const changes = await postChanges.all(db, reader.ability).orderBy('effectiveOn', 'desc').orderBy('id').execute()
  const all = await interests.all(db, reader.ability).execute()
  const others = all
    .map(({officialId}) => officialId)
    .filter((id) => !changes.some(({officialId}) => officialId === id))
  const names = await interests.names(db, ['', ...new Set(others)], reader.lang)
  show(ctx, deps, 'list', listOfPostChanges({changes, interests: all, names, ownId}, reader))
}

/** The address names an official or, as on a disposal list, one of his interests. */
async function showAsked(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability, t} = readerOf(ctx)
  const id = String(ctx.params.id)
  if (await deletedById(deps.db, interestSubject, id))
    return showDeleted(ctx, deps, interestSubject, {label: t('interest.many'), href: interestsPath})
  await showInterests(ctx, deps, (await interests.one(deps.db, ability, id))?.officialId ?? id)
}

async function showInterests(ctx: Ctx, deps: Deps, officialId: string): Promise<void> {
  const reader = readerOf(ctx)
  const {db} = deps
  const {ability, lang, t} = reader
  const holder = await holderOf(db, ability, officialId, deps.clock.today())
  const rows = await ownInterests(db, [officialId])
  const changes = await postChanges
    .all(db, ability)
    .where('officialId', '=', officialId)
    .orderBy('effectiveOn', 'desc')
    .execute()
  const title = t('interest.of', {name: holder.name})
  show(ctx, deps, 'integrity/interest/show', {
    title,
    crumbs: [{label: title, href: null}],
    ...giftTabs(interestsPath, reader),
    interests: interestsCard(holder, rows, await directoryFor(db, ability), reader),
    changes: changes.map((change) => {
      const {tone, label: note} = badgeOf(change, rows, t)
      return {label: change.postTaken ?? change.postLeft, href: postChangePath(change.id), tone, note}
    }),
    history: (await timelineFor(deps, ctx.state.caller, interestSubject, officialId, lang)).events,
  })
}

async function showPostChange(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = readerOf(ctx)
  const {caller, lang} = ctx.state
  const {db} = deps
  const change = await requestedRow(postChangeForms, ctx, deps)
  const {id, officialId} = change
  const rows = await ownInterests(db, [officialId])
  show(ctx, deps, 'integrity/interest/post-change', {
    ...postChangePage(change, rows, await giftLaw(deps, db), reader),
    interests: interestsCard(change, rows, await directoryFor(db, reader.ability), reader, id),
    files: await filesFor(deps, postChangeSubject, id, reader.t),
    panels: await panelsOf(deps, caller, {subject: postChangeSubject, id}, lang),
    history: (await timelineFor(deps, caller, postChangeSubject, id, lang)).events,
  })
}

const field = fieldsIn('interest')

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability, t} = readerOf(ctx)
  const from = fromOf(ctx)
  const holder = await holderOf(deps.db, ability, String(ctx.params.id), deps.clock.today())
  if (!can(ability, 'declare', interestSubject, holder)) throw forbidden()
  const place = {
    title: t('interest.add'),
    above: [{label: t('interest.of', {name: holder.name}), href: backOf(ctx)}],
    lead: t('interest.lead'),
    verb: t('gift.save'),
    action: `${interestsOfPath(holder.officialId)}/new${from ? `?from=${from}` : ''}`,
    back: backOf(ctx),
  }
  const fields = [
    field('party', 'text', {max: 240}),
    field('nature', 'radios', {options: optionsOf(natures, 'interest.nature', t)}),
    field('heldBy', 'radios', {options: optionsOf(holders, 'interest.heldBy', t)}),
    field('agencyId', 'select', {optional: true, options: await agencyOptions(deps.db), help: 'gift.help.agencyId'}),
    field('words', 'textarea', {optional: true, max: 1000}),
  ]
  show(ctx, deps, 'form', formPage(place, fields, formState, t, {heldBy: 'self'}), formState.status)
}
