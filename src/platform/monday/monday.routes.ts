import {z} from 'zod'
import {can} from '../access/ability.ts'
import {showDocument} from '../documents/index.ts'
import type {Ctx} from '../http/context.ts'
import {choice} from '../http/fields.ts'
import {actionRoute, callerOf} from '../http/form-route.ts'
import {show, wordsFor} from '../http/page.ts'
import {readForm} from '../http/read-form.ts'
import {hasMail} from '../mail/index.ts'
import {translator} from '../messages/index.ts'
import {notFound} from '../refusal.ts'
import type {Parts, Routes} from '../slice.ts'
import {inWork} from '../work.ts'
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
  show(ctx, parts, 'monday/show', {...page, crumbs, print, word: `${print}?as=word`, panels})
}

async function showPrint(ctx: Ctx, parts: Parts): Promise<void> {
  reader(ctx)
  const page = await mondayPage(parts, ctx.state.caller, translator('th'))
  await showDocument(ctx, parts, 'monday/print', {...page, crumbs: [], back})
}
