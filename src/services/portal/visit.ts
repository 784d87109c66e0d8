// An encrypted cookie remembers a sender's receipt code for a while. The server stores nothing about the visit.

import type {Deps} from '#core'
import {decryptFieldText, encryptFieldText, readJson} from '#lib'
import type {Ctx} from '#web'

const name = 'mukda_visit'
const idleMs = 30 * 60_000

/**
 * The session of someone who submitted something through a public portal. `code` is their receipt code. `isNew` means
 * that the code was issued in this session and is still being displayed.
 */
export type PortalSession = {code: string; isNew: boolean}

/** Returns functions that set, clear and read the visit cookie of the portal under `path`. */
export function createPortalSessionCookie({keys, clock}: Pick<Deps, 'keys' | 'clock'>, path: string) {
  function set(ctx: Ctx, value: string | null): void {
    ctx.cookies.set(name, value, {path, httpOnly: true, sameSite: 'strict'})
  }
  return {
    keep(ctx: Ctx, {code, isNew}: PortalSession): void {
      set(
        ctx,
        encryptFieldText(keys, `visit ${path}`, JSON.stringify({code, isNew, until: Date.parse(clock.now()) + idleMs})),
      )
    },
    end: (ctx: Ctx): void => set(ctx, null),
    of(ctx: Ctx): PortalSession | null {
      try {
        const {until, ...visit} = readJson<PortalSession & {until: number}>(
          decryptFieldText(keys, `visit ${path}`, ctx.cookies.get(name) ?? ''),
        )
        return until > Date.parse(clock.now()) ? visit : null
      } catch {
        return null
      }
    },
  }
}
