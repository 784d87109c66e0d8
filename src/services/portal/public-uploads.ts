// Receives uploads from members of the public who have no account. Files take disk space until they are stored, so
// their combined size is limited.

import type {Deps} from '#core'
import {invalidField, Refusal} from '#lib'
import {type Ctx, readUploadedFiles} from '#web'
import {assertNotRateLimited} from './gate.ts'
import {createSenderAndGlobalLimiter} from './rate-limiter.ts'

const megabyte = 1024 * 1024
const capacityMegabytes = 128
const idleTimeoutMs = 60_000

/** Returns the total size limit of one upload in megabytes, given the limit per file. */
export const calculateTotalUploadLimitMb = (megabytes: number): number => Math.max(megabytes, 40)

export function createPublicUploadReceiver({clock}: Pick<Deps, 'clock'>) {
  // The quota is in megabytes: about 300 a day per network, and 2,000 a day in total.
  const quota = createSenderAndGlobalLimiter({most: 300, seconds: 288}, {most: 2000, seconds: 43})
  const activeUploads = new Map<Ctx, {sender: string; size: number}>()

  /**
   * Aborts a sender's unfinished earlier upload. A new upload means that the earlier connection broke, perhaps
   * unnoticed by the server.
   */
  function cutEarlier(sender: string): void {
    for (const [ctx, earlier] of activeUploads)
      if (earlier.sender === sender && !ctx.req.complete) {
        ctx.req.destroy()
        activeUploads.delete(ctx)
      }
  }

  /**
   * Reads the files of a request into `state.uploads`, and counts their disk space until `save` has stored them.
   * @throws Refusal invalid if too large; too-many; bad-request if the connection broke
   */
  return async function take<T>(ctx: Ctx, sender: string, megabytes: number, save: () => Promise<T>): Promise<T> {
    const size = ctx.request.length / megabyte
    if (!(size > 0) || !ctx.is('multipart')) throw new Refusal('bad-request', {key: 'refusal.bodyMultipart'})
    if (size > calculateTotalUploadLimitMb(megabytes) + 1)
      throw invalidField('files', 'door.tooMuch', {megabytes, together: calculateTotalUploadLimitMb(megabytes)})
    cutEarlier(sender)
    assertNotRateLimited(ctx, quota.wait(ctx.state.address, Date.parse(clock.now()), size))
    const taken = [...activeUploads.values()].reduce((sum, each) => sum + each.size, 0)
    assertNotRateLimited(ctx, taken + size > capacityMegabytes ? 60 : 0)
    activeUploads.set(ctx, {sender, size})
    try {
      ctx.req.setTimeout(idleTimeoutMs)
      await readUploadedFiles(ctx, megabytes)
      ctx.req.setTimeout(0)
      if (ctx.state.unread) throw new Refusal('invalid', ctx.state.unread.reason, ctx.state.unread.problems)
      quota.take(ctx.state.address, Date.parse(clock.now()), size)
      return await save()
    } finally {
      activeUploads.delete(ctx)
    }
  }
}
