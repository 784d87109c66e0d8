// A feed of each user's meetings, audits and deadlines, to subscribe to in their own calendar app.

import type {Module} from '#core'
import {listAccountsWithAccessReset} from '#services/accounts'
import {revokeCalendarFeed} from './feed.actions.ts'
import {sendCalendarFeed} from './feed.routes.ts'

export {type CalendarEntry, type CalendarRange, defaultDeadlineLabel} from './entry.ts'
export {buildIcsInvitation} from './ics.ts'

export const calendar: Module = {
  name: 'calendar',
  publicRoutes: (router, deps) => void router.get('/calendar/:token.ics', (ctx) => sendCalendarFeed(ctx, deps)),
  pages: {under: ['account'], read: async () => (await import('./feed.routes.ts')).feedRoutes},
  listeners: [
    {
      hears: ['Account'],
      // The feed is revoked for good, so reopening the account does not bring it back.
      async listen(tx, events) {
        for (const accountId of listAccountsWithAccessReset(events)) {
          await revokeCalendarFeed(tx, accountId)
          await tx.flush()
        }
      },
    },
  ],
}
