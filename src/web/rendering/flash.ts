// The flash message, shown once on the page after a change. A cookie carries it there.
import {translator} from '#core'
import type {Message} from '#lib'
import type {Ctx} from '../http/context.ts'

const flashCookie = 'mukda_said'

/**
 * The name of the cookie that says a form was saved without a success message. It is separate from the flash cookie
 * because the second request of a double click would otherwise overwrite the first request's message.
 */
const savedCookie = 'mukda_saved'

/** `isWarning` marks a message that says why the person was sent to a page, and not that something was saved. */
type Flash = Message & {isWarning?: true}

export const setFlash = (ctx: Ctx, message?: Flash): unknown =>
  message
    ? ctx.cookies.set(flashCookie, Buffer.from(JSON.stringify(message)).toString('base64url'), {sameSite: 'lax'})
    : ctx.cookies.set(savedCookie, 'yes', {sameSite: 'lax'})

/** Whether this page will say that something was saved. */
const hasFlash = (ctx: Pick<Ctx, 'cookies'>): boolean => Boolean(ctx.cookies.get(flashCookie))

/** Whether the browser was sent here after a change. */
export const wasRedirectedAfterChange = (ctx: Pick<Ctx, 'cookies'>): boolean =>
  Boolean(ctx.cookies.get(savedCookie)) || hasFlash(ctx)

/**
 * Whether this page follows an accepted form, so that the browser may discard the form's draft. Clears the marker
 * cookie.
 */
export function consumeFormSavedCookie(ctx: Ctx): boolean {
  const isMarked = Boolean(ctx.cookies.get(savedCookie))
  if (isMarked) ctx.cookies.set(savedCookie, null)
  return ctx.method === 'POST' ? ctx.status < 400 : isMarked || hasFlash(ctx)
}

/**
 * Reads and translates the one-time (flash) message from its cookie. The cookie is cleared, so that the message appears
 * only once.
 */
export function takeFlash(ctx: Ctx): {flash: string | null; isFlashWarning?: true} {
  const cookie = ctx.cookies.get(flashCookie)
  if (!cookie) return {flash: null}
  ctx.cookies.set(flashCookie, null)
  try {
    const {key, values, isWarning} = JSON.parse(Buffer.from(cookie, 'base64url').toString()) as Flash
    return {flash: translator(ctx.state.lang)(key, values), ...(isWarning && {isFlashWarning: true})}
  } catch {
    return {flash: null}
  }
}
