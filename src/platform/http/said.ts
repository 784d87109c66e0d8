// What is said once after a change, on the next page. A cookie carries it there.
import {translator} from '../messages/index.ts'
import type {Message} from '../refusal.ts'
import type {Ctx} from './context.ts'
import {cookieOf} from './cookie.ts'

const said = 'mukda_said'

/** Without a message the cookie still tells the next page that the form was accepted. */
export const sayOnce = (ctx: Ctx, message?: Message): unknown =>
  ctx.cookies.set(said, Buffer.from(JSON.stringify(message ?? {})).toString('base64url'), {sameSite: 'lax'})

/** Whether this page follows a form that was accepted, whose draft the browser may then forget. */
export const followsSaving = (ctx: Ctx): boolean => (ctx.method === 'POST' ? ctx.status < 400 : !!cookieOf(ctx, said))

/** The message to show once, taken from its cookie. */
export function takeSaid(ctx: Ctx): string | null {
  const kept = cookieOf(ctx, said)
  if (!kept) return null
  ctx.cookies.set(said, null)
  try {
    const {key, values} = JSON.parse(Buffer.from(kept, 'base64url').toString()) as Message
    return key ? translator(ctx.state.lang)(key, values) : null
  } catch {
    return null
  }
}
