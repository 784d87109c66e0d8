import {type Deps, translator} from '#core'
import {pageHead, type Routes, show, translatorFor} from '#web'
import {processingActivityCard} from './activity/activity.routes.ts'
import {breachCard} from './breach/breach.page.ts'
import {type PrivacyCardBuilder, privacyPath} from './privacy.ts'
import {buildPendingDataRequestsCard} from './request/request.page.ts'
import {buildRetentionPageParts, canReadRetention, retentionPath} from './retention/retention.ts'

const retentionCard: PrivacyCardBuilder = async (_deps, {ability}, lang) => {
  if (!canReadRetention(ability)) return null
  const t = translator(lang)
  const {lead, tabs} = buildRetentionPageParts('retention', t)
  const items = tabs.slice(1).map(({label, href}) => ({label, href, note: null, tone: 'neutral'}))
  return {title: t('retention.many'), lead, href: retentionPath, items}
}

const cards: PrivacyCardBuilder[] = [breachCard, buildPendingDataRequestsCard, processingActivityCard, retentionCard]

export function overviewRoutes(router: Routes, deps: Deps): void {
  router.get(privacyPath, async (ctx) => {
    const title = translatorFor(ctx)('privacy.title')
    const found = await Promise.all(cards.map((card) => card(deps, ctx.state.caller, ctx.state.lang)))
    show(ctx, deps, 'privacy/overview', {...pageHead(title), cards: found.filter((card) => card !== null)})
  })
}
