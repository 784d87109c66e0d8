import {can, type Deps, translator} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {hasMail} from '#services/mail'
import {fiscalQuarterOf, fiscalYearOf} from '#thai'
import {type Ctx, field, formGroup, type Routes, readerOf, show, translatorFor} from '#web'
import {choice} from '#web/fields'
import {wishPanel} from './briefing.mail.ts'
import {briefingPage} from './briefing.page.ts'
import {saveWish} from './briefing.store.ts'
import {overviewCards} from './overview.ts'

const overview = '/overview'
const back = '/monday'
const print = '/monday/print'

/** Requires the permission to read the briefing, and returns the caller's account id. */
function reader({state: {caller}}: Ctx): string {
  if (!caller.actor.accountId || !can(caller.ability, 'read', 'Monday', {})) throw notFound()
  return caller.actor.accountId
}

export function briefingRoutes(router: Routes, deps: Deps): void {
  router.get(overview, (ctx) => showOverview(ctx, deps))
  router.get(back, (ctx) => showBriefing(ctx, deps))
  router.get(print, (ctx) => showPrint(ctx, deps))
  formGroup(router, deps, {messages: 'monday', back: () => back})('mail', {
    postTo: '/monday/mail',
    load(ctx) {
      if (!hasMail(deps)) throw notFound()
      return reader(ctx)
    },
    fields: {monday: field.hidden(choice(['on', 'off']))},
    async run(tx, subjectId, {monday}) {
      await saveWish(tx.db, subjectId, monday === 'on')
      tx.record({type: `monday.mail.${monday}`, subject: 'Account', subjectId})
      return monday
    },
    flash: (choice) => `monday.mail.said.${choice}`,
  })
}

async function showOverview(ctx: Ctx, deps: Deps): Promise<void> {
  reader(ctx)
  const pageReader = readerOf(ctx, deps)
  const {today, t} = pageReader
  const title = t('overview.title')
  show(ctx, deps, 'briefing/overview', {
    title,
    crumbs: [{label: title, href: null}],
    lead: t('overview.lead', {year: fiscalYearOf(today), quarter: fiscalQuarterOf(today), today}),
    print: back,
    cards: await overviewCards(deps, ctx.state.caller, pageReader),
  })
}

async function showBriefing(ctx: Ctx, deps: Deps): Promise<void> {
  const accountId = reader(ctx)
  const t = translatorFor(ctx)
  const page = await briefingPage(deps, ctx.state.caller, t)
  const panels = hasMail(deps) ? [await wishPanel(deps, accountId)] : []
  const crumbs = [
    {label: t('overview.title'), href: overview},
    {label: page.title, href: null},
  ]
  show(ctx, deps, 'briefing/show', {...page, crumbs, print, word: `${print}?as=word`, panels})
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  reader(ctx)
  const page = await briefingPage(deps, ctx.state.caller, translator('th'))
  await showDocument(ctx, deps, 'briefing/print', {...page, crumbs: [], back})
}
