// A calendar feed of each person's meetings, audits and deadlines, for the calendar program that he already uses.

import type {Module} from '#core'
import {lazy} from '#lib'
import {accountsWithResetAccess} from '#services/accounts'

export {type CalendarEntry, type Days, plainDeadline} from './entry.ts'

export const entryForMail = lazy(async () => (await import('./ics.ts')).entryForMail)

const sendFeed = lazy(async () => (await import('./feed.routes.ts')).sendFeed)
const revokeFeed = lazy(async () => (await import('./feed.actions.ts')).revokeFeed)

export const calendar: Module = {
  name: 'calendar',
  publicRoutes: (router, deps) => void router.get('/calendar/:token.ics', (ctx) => sendFeed(ctx, deps)),
  pages: {under: ['account'], read: async () => (await import('./feed.routes.ts')).feedRoutes},
  listeners: [
    {
      hears: ['Account'],
      // The feed is revoked for good, so reopening the account does not bring it back.
      async listen(tx, events) {
        for (const accountId of accountsWithResetAccess(events)) {
          await revokeFeed(tx, accountId)
          await tx.flush()
        }
      },
    },
  ],
}
