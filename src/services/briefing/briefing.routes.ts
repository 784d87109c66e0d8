import {z} from 'zod'
import {can, type Deps, transact, translator} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {hasMail} from '#services/mail'
import {actionRoute, type Ctx, callerOf, type Routes, show, translatorFor} from '#web'
import {choice, readForm} from '#web/fields'
import {wishPanel} from './briefing.mail.ts'
import {briefingPage} from './briefing.page.ts'
import {keepWish} from './briefing.store.ts'

const back = '/monday'
const print = '/monday/print'
const wishInput = z.object({monday: choice(['on', 'off'])})

/** Requires the permission to read the briefing, and returns the caller's account id. */
function reader({state: {caller}}: Ctx): string {
  if (!caller.actor.accountId || !can(caller.ability, 'read', 'Monday', {})) throw notFound()
  return caller.actor.accountId
}

export function briefingRoutes(router: Routes, deps: Deps): void {
  router.get(back, (ctx) => showBriefing(ctx as Ctx, deps))
  router.get(print, (ctx) => showPrint(ctx as Ctx, deps))
  actionRoute(router, '/monday/mail', async (ctx) => {
    const subjectId = reader(ctx)
    if (!hasMail(deps)) throw notFound()
    const {monday} = readForm(wishInput, ctx.state.body)
    await transact(deps, callerOf(ctx), async (tx) => {
      await keepWish(tx.db, subjectId, monday === 'on')
      tx.record({type: `monday.mail.${monday}`, subject: 'Account', subjectId})
    })
    return {location: back, flash: {key: `monday.mail.said.${monday}`}}
  })
}

async function showBriefing(ctx: Ctx, deps: Deps): Promise<void> {
  const accountId = reader(ctx)
  const page = await briefingPage(deps, ctx.state.caller, translatorFor(ctx))
  const panels = hasMail(deps) ? [await wishPanel(deps, accountId)] : []
  const crumbs = [{label: page.title, href: null}]
  show(ctx, deps, 'briefing/show', {...page, crumbs, print, word: `${print}?as=word`, panels})
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  reader(ctx)
  const page = await briefingPage(deps, ctx.state.caller, translator('th'))
  await showDocument(ctx, deps, 'briefing/print', {...page, crumbs: [], back})
}
