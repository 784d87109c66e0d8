// The province overview page and its printed counterpart, the weekly briefing: one A4 page of documents to sign,
// overdue work, the highest risks and the week's meetings.
import {can, type Module} from '#core'
import {isMailEnabled} from '#services/mail'
import {briefingSubscriptionPanel, mailBriefing} from './briefing.mail.ts'

export {type BriefingContribution, buildOverdueByAgencyBriefing, literalMessage, maxBriefingLines} from './briefing.ts'
export {buildNoDataCard, buildNoDataCardIfModuleUnused, buildOverviewCard, type OverviewCard} from './overview.ts'

declare module '#core' {
  interface Permissions {
    Monday: 'read'
  }
}

export const briefing: Module = {
  name: 'monday',
  pages: {under: ['overview', 'monday'], read: async () => (await import('./briefing.routes.ts')).briefingRoutes},
  abilities({allow, has}) {
    if (has('governor', 'deputy-governor', 'head-of-office')) allow('read', 'Monday')
  },
  nav: [
    {
      label: 'overview.title',
      href: '/overview',
      under: ['/monday'],
      group: 'work',
      order: 2,
      shows: (ability) => can(ability, 'read', 'Monday', {}),
    },
  ],
  panels: async (deps, caller, {subject, id}) =>
    subject === 'Account' &&
    id === caller.actor.accountId &&
    isMailEnabled(deps) &&
    can(caller.ability, 'read', 'Monday', {})
      ? [await briefingSubscriptionPanel(deps, id)]
      : [],
  jobs: {'monday.mail': mailBriefing},
}
