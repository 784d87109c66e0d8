import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {holderName, officeNames, postOf} from '#services/approvals'
import {deletedOfYear, firstYearDeleted, showDeleted} from '#services/disposal'
import {showDocument} from '#services/documents'
import {filesFor} from '#services/files'
import {signerNotes} from '#services/from-paper'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {type Ctx, loadById, panelsOf, queryOf, type Routes, readerOf, show} from '#web'
import {withdrawableSteps} from './gift.actions.ts'
import {giftPage, giftSheet, giftsPage} from './gift.page.ts'
import {firstGiftOn, gifts, giftsListed} from './gift.store.ts'
import {giftPath, giftSubject, giftsPath} from './gift.ts'
import {giftChangeRoutes, giftReportRoutes} from './gift-form.routes.ts'
import {giftLaw} from './law.ts'

export function giftRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: giftsPath, view: 'integrity/gift/list', page: (ctx) => loadGifts(ctx, deps)})
  giftReportRoutes(router, deps)
  router.get(giftPath(':id'), (ctx) => showGift(ctx, deps))
  router.get(`${giftPath(':id')}/print`, (ctx) => showPrint(ctx, deps))
  giftChangeRoutes(router, deps)
}

async function loadGifts(ctx: Ctx, deps: Deps) {
  const reader = readerOf(ctx, deps)
  const today = deps.clock.today()
  if (!canSome(reader.ability, 'read', giftSubject)) throw notFound()
  const firstStored = fiscalYearOf((await firstGiftOn(deps.db, reader.ability)) ?? today)
  const now = fiscalYearOf(today)
  const first = Math.min(firstStored, (await firstYearDeleted(deps.db, giftSubject)) ?? firstStored)
  const years = Array.from({length: now - first + 1}, (_, back) => now - back)
  const year = years.find((each) => each === Number(queryOf(ctx).year)) ?? now
  const rows = await giftsListed(deps.db, reader.ability, year)
  const deleted = await deletedOfYear(deps.db, giftSubject, (await provinceUnit(deps.db)) ?? '', year)
  return giftsPage(rows, {year, years, deleted}, reader)
}

async function showGift(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const reader = readerOf(ctx, deps)
  const gift = await gifts.one(deps.db, caller.ability, String(ctx.params.id))
  if (!gift) return showDeleted(ctx, deps, giftSubject, {label: reader.t('gift.many'), href: giftsPath})
  const agency = gift.agencyId && (await officeNames(deps, deps.db, gift.agencyId)).unit
  const note = (await signerNotes(deps.db, [gift.id], reader.t))(gift.decidedByName, gift.decidedOn)
  const page = giftPage({...gift, ...(note && {decidedByName: `${gift.decidedByName} · ${note}`})}, agency, reader)
  if ((await withdrawableSteps(deps.db, caller.ability, gift)).length > 0)
    page.menu.push({label: reader.t('gift.form.mistake.title'), href: `${giftPath(gift.id)}/mistake`, icon: 'close'})
  show(ctx, deps, 'integrity/gift/show', {
    ...page,
    files: await filesFor(deps, giftSubject, gift.id, reader.t),
    panels: await panelsOf(deps, caller, {subject: giftSubject, id: gift.id}, lang),
    history: (await timelineFor(deps, caller, giftSubject, gift.id, lang)).events,
  })
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const gift = await loadById(deps, gifts, 'read')(ctx)
  const names = await officeNames(deps, deps.db, gift.unitId)
  const decider = gift.ofGovernor ? null : await holderName(deps, deps.db, 'governor', gift.unitId)
  await showDocument(
    ctx,
    deps,
    'integrity/gift/print',
    giftSheet(gift, {...names, governor: postOf('governor', names)}, await giftLaw(deps, deps.db), decider),
  )
}
