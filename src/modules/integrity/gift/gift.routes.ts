import {can, canSome, type Deps, transact} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {officeNames, postOf} from '#services/approvals'
import {deletedOfYear, firstYearDeleted, showDeleted} from '#services/disposal'
import {showDocument} from '#services/documents'
import {filesFor} from '#services/files'
import {timelineFor} from '#services/history'
import {fiscalYearOf} from '#thai'
import {
  type Ctx,
  callerOf,
  type FormState,
  formPage,
  formRoute,
  panelsOf,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {recordFormRoutes, requestedRow, typedDay} from '../record-form.ts'
import {correctGift, giftForms, isChangeable, reportGift} from './gift.actions.ts'
import {giftPage, giftSheet, giftsPage, type PageReader} from './gift.page.ts'
import {firstGiftOn, gifts, giftsListed} from './gift.store.ts'
import {giftPath, giftSubject, giftsPath} from './gift.ts'
import {giftLaw} from './law.ts'
import {agencyOptions, reportFields, reportValues} from './report.ts'
import type {GiftTable} from './tables.ts'

export const readerOf = (ctx: Ctx): PageReader => ({
  ability: ctx.state.caller.ability,
  lang: ctx.state.lang,
  t: translatorFor(ctx),
})

export function giftRoutes(router: Routes, deps: Deps): void {
  router.get(giftsPath, (ctx) => showGifts(ctx, deps))
  formRoute(router, {
    path: `${giftsPath}/new`,
    show: (ctx, formState) => showReport(ctx, deps, null, formState),
    async submit(ctx) {
      const location = await transact(deps, callerOf(ctx), async (tx) =>
        giftPath(await reportGift(tx, deps, ctx.state)),
      )
      return {location, flash: {key: 'gift.said.reported'}, created: true}
    },
  })
  router.get(giftPath(':id'), (ctx) => showGift(ctx, deps))
  router.get(`${giftPath(':id')}/print`, (ctx) => showPrint(ctx, deps))
  formRoute(router, {
    path: `${giftPath(':id')}/edit`,
    show: async (ctx, formState) => showReport(ctx, deps, await requestedRow(giftForms, ctx, deps), formState),
    async submit(ctx) {
      const id = String(ctx.params.id)
      const location = await transact(deps, callerOf(ctx), (tx) =>
        correctGift(tx, id, ctx.state).then(() => giftPath(id)),
      )
      return {location, flash: {key: 'gift.said.corrected'}}
    },
  })
  recordFormRoutes(router, deps, giftForms)
}

async function showGifts(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = readerOf(ctx)
  const today = deps.clock.today()
  if (!canSome(reader.ability, 'read', giftSubject)) throw notFound()
  const kept = fiscalYearOf((await firstGiftOn(deps.db, reader.ability)) ?? today)
  const now = fiscalYearOf(today)
  const first = Math.min(kept, (await firstYearDeleted(deps.db, giftSubject)) ?? kept)
  const years = Array.from({length: now - first + 1}, (_, back) => now - back)
  const year = years.find((each) => each === Number(queryOf(ctx).year)) ?? now
  const rows = await giftsListed(deps.db, reader.ability, year)
  const deleted = await deletedOfYear(deps.db, giftSubject, (await provinceUnit(deps.db)) ?? '', year)
  show(ctx, deps, 'integrity/gift/list', giftsPage(rows, {year, years, deleted}, reader))
}

async function showGift(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const reader = readerOf(ctx)
  const gift = await gifts.one(deps.db, caller.ability, String(ctx.params.id))
  if (!gift) return showDeleted(ctx, deps, giftSubject, {label: reader.t('gift.many'), href: giftsPath})
  const agency = gift.agencyId && (await officeNames(deps, deps.db, gift.agencyId)).unit
  show(ctx, deps, 'integrity/gift/show', {
    ...giftPage(gift, agency, reader),
    files: await filesFor(deps, giftSubject, gift.id, reader.t),
    panels: await panelsOf(deps, caller, {subject: giftSubject, id: gift.id}, lang),
    history: (await timelineFor(deps, caller, giftSubject, gift.id, lang)).events,
  })
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const gift = await requestedRow(giftForms, ctx, deps)
  const names = await officeNames(deps, deps.db, gift.unitId)
  await showDocument(
    ctx,
    deps,
    'integrity/gift/print',
    giftSheet(gift, {...names, governor: postOf('governor', names)}, await giftLaw(deps, deps.db)),
  )
}

async function showReport(ctx: Ctx, deps: Deps, gift: GiftTable | null, formState: FormState): Promise<void> {
  const {ability, t} = readerOf(ctx)
  const today = deps.clock.today()
  if (!can(ability, 'report', giftSubject, gift ?? ctx.state.caller.actor)) throw forbidden()
  if (gift && formState.values === null && !isChangeable(gift)) throw conflict('gift.problem.movedOn')
  const law = await giftLaw(deps, deps.db)
  const place = {
    title: t(gift ? 'gift.correct' : 'gift.add'),
    above: gift ? giftForms.above(gift, t) : [{label: t('gift.many'), href: giftsPath}],
    lead: t('gift.formLead', {baht: law('customaryBaht', today), days: law('reportDays', today)}),
    verb: t(gift ? 'gift.save' : 'gift.send'),
    action: gift ? `${giftPath(gift.id)}/edit` : `${giftsPath}/new`,
    back: gift ? giftPath(gift.id) : giftsPath,
    ...(gift && {version: gift.version}),
  }
  const groups = reportFields(await agencyOptions(deps.db), t)
  const values = gift ? reportValues(gift) : {receivedOn: typedDay(today)}
  const page = formPage(place, Object.values(groups).flat(), formState, t, values)
  const [first, ...folded] = Object.entries(groups).map(([name, fields]) => {
    const list = page.form.list.filter((shown) => fields.some((field) => field.name === shown.name))
    const isUsed = list.some(({name, value, error}) => error || (value !== '' && !name.startsWith('kind')))
    return {label: name === 'main' ? null : t(`gift.folded.${name}`), list, isUsed}
  })
  show(ctx, deps, 'integrity/gift/form', {...page, first, folded}, formState.status)
}
