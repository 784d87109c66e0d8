import {z} from 'zod'
import {can, inWork, type Parts, translator} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {hasMail} from '#services/mail'
import {actionRoute, type Ctx, callerOf, type Routes, show, wordsFor} from '#web'
import {choice, readForm} from '#web/fields'
import {wishPanel} from './monday.mail.ts'
import {mondayPage} from './monday.page.ts'
import {keepWish} from './monday.store.ts'

const [back, print] = ['/monday', '/monday/print']
const wishInput = z.object({monday: choice(['on', 'off'])})

/** The id of his account. */
function reader({state: {caller}}: Ctx): string {
  if (!caller.actor.accountId || !can(caller.ability, 'read', 'Monday', {})) throw notFound()
  return caller.actor.accountId
}

export function mondayRoutes(router: Routes, parts: Parts): void {
  router.get(back, (ctx) => showMonday(ctx as Ctx, parts))
  router.get(print, (ctx) => showPrint(ctx as Ctx, parts))
  actionRoute(router, '/monday/mail', async (ctx) => {
    const subjectId = reader(ctx)
    if (!hasMail(parts)) throw notFound()
    const {monday} = readForm(wishInput, ctx.state.body)
    await inWork(parts, callerOf(ctx), async (work) => {
      await keepWish(work.db, subjectId, monday === 'on')
      work.record({type: `monday.mail.${monday}`, subject: 'Account', subjectId})
    })
    return {location: back, said: {key: `monday.mail.said.${monday}`}}
  })
}

async function showMonday(ctx: Ctx, parts: Parts): Promise<void> {
  const accountId = reader(ctx)
  const page = await mondayPage(parts, ctx.state.caller, wordsFor(ctx))
  const panels = hasMail(parts) ? [await wishPanel(parts, accountId)] : []
  const crumbs = [{label: page.title, href: null}]
  show(ctx, parts, 'briefing/show', {...page, crumbs, print, word: `${print}?as=word`, panels})
}

async function showPrint(ctx: Ctx, parts: Parts): Promise<void> {
  reader(ctx)
  const page = await mondayPage(parts, ctx.state.caller, translator('th'))
  await showDocument(ctx, parts, 'briefing/print', {...page, crumbs: [], back})
}
