import {can, type Deps, translator} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {isMailEnabled} from '#services/mail'
import {fiscalQuarterOf, fiscalYearOf} from '#thai'
import {type Ctx, field, formGroup, getPageViewerContext, type Routes, show, translatorFor} from '#web'
import {requiredChoice} from '#web/fields'
import {briefingSubscriptionPanel} from './briefing.mail.ts'
import {briefingPage} from './briefing.page.ts'
import {saveBriefingSubscription} from './briefing.store.ts'
import {loadOverviewCards} from './overview.ts'

const overviewPath = '/overview'
const briefingPath = '/monday'
const printPath = '/monday/print'

/** Requires the permission to read the briefing, and returns the caller's account id. */
function requireBriefingReader({state: {caller}}: Ctx): string {
  if (!caller.actor.accountId || !can(caller.ability, 'read', 'Monday', {})) throw notFound()
  return caller.actor.accountId
}

export function briefingRoutes(router: Routes, deps: Deps): void {
  router.get(overviewPath, (ctx) => showOverview(ctx, deps))
  router.get(briefingPath, (ctx) => showBriefing(ctx, deps))
  router.get(printPath, (ctx) => showPrint(ctx, deps))
  formGroup(router, deps, {messages: 'monday', back: () => briefingPath})('mail', {
    postTo: '/monday/mail',
    load(ctx) {
      if (!isMailEnabled(deps)) throw notFound()
      return requireBriefingReader(ctx)
    },
    fields: {monday: field.hidden(requiredChoice(['on', 'off']))},
    async run(tx, subjectId, {monday}) {
      await saveBriefingSubscription(tx.db, subjectId, monday === 'on')
      tx.record({type: `monday.mail.${monday}`, subject: 'Account', subjectId})
      return monday
    },
    flash: (choice) => `monday.mail.said.${choice}`,
  })
}

async function showOverview(ctx: Ctx, deps: Deps): Promise<void> {
  requireBriefingReader(ctx)
  const pageReader = getPageViewerContext(ctx, deps)
  const {today, t} = pageReader
  const title = t('overview.title')
  show(ctx, deps, 'briefing/overview', {
    title,
    crumbs: [{label: title, href: null}],
    lead: t('overview.lead', {year: fiscalYearOf(today), quarter: fiscalQuarterOf(today), today}),
    print: briefingPath,
    cards: await loadOverviewCards(deps, ctx.state.caller, pageReader),
  })
}

async function showBriefing(ctx: Ctx, deps: Deps): Promise<void> {
  const accountId = requireBriefingReader(ctx)
  const t = translatorFor(ctx)
  const page = await briefingPage(deps, ctx.state.caller, t)
  const panels = isMailEnabled(deps) ? [await briefingSubscriptionPanel(deps, accountId)] : []
  const crumbs = [
    {label: t('overview.title'), href: overviewPath},
    {label: page.title, href: null},
  ]
  show(ctx, deps, 'briefing/show', {...page, crumbs, print: printPath, word: `${printPath}?as=word`, panels})
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  requireBriefingReader(ctx)
  const page = await briefingPage(deps, ctx.state.caller, translator('th'))
  await showDocument(ctx, deps, 'briefing/print', {...page, crumbs: [], back: briefingPath})
}
