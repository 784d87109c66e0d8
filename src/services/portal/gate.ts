// Rate-limits public submissions. A person opens the form and takes time to write, while an automated flood does not.
// Slow and fast submissions have separate limits, so that a flood cannot use up the allowance for real people.
import {randomUUID} from 'node:crypto'
import {setTimeout as pause} from 'node:timers/promises'
import type {Deps} from '#core'
import {decryptFieldText, encryptFieldText, Refusal} from '#lib'
import type {Ctx} from '#web'
import {createSenderAndGlobalLimiter} from './rate-limiter.ts'

const minWritingMs = 20_000
const longestRestMs = 300
const ticketLifetimeMs = 86_400_000

/**
 * Rejects the request with a `Retry-After` header unless `seconds` is 0.
 * @throws Refusal too-many
 */
export function assertNotRateLimited(ctx: Ctx, seconds: number): void {
  if (seconds === 0) return
  ctx.set('Retry-After', String(seconds))
  throw new Refusal('too-many', {key: 'door.wait', values: {count: Math.ceil(seconds / 60)}})
}

/**
 * Creates a queue that runs calls one at a time. After each call it pauses nine times as long as the call took (at most
 * `longestRestMs`), so that public submissions use only about a tenth of the server's time.
 */
function createThrottledQueue() {
  let free: Promise<unknown> = Promise.resolve()
  return <T>(act: () => Promise<T>): Promise<T> => {
    let began = 0
    const done = free.then(() => {
      began = performance.now()
      return act()
    })
    const rest = () => pause(Math.min(9 * (performance.now() - began), longestRestMs))
    free = done.then(rest, rest)
    return done
  }
}

export function createSubmissionRateLimiter({keys, clock}: Pick<Deps, 'keys' | 'clock'>) {
  const patient = createSenderAndGlobalLimiter({most: 10, seconds: 300}, {most: 200, seconds: 10})
  const hasty = createSenderAndGlobalLimiter({most: 5, seconds: 600}, {most: 20, seconds: 180})
  const inTurn = createThrottledQueue()
  /**
   * The one-time form tokens (tickets) that have already been submitted. Each is remembered until it expires, so that
   * it cannot be reused.
   */
  const spent = new Map<string, number>()

  function ticketIn({state: {body}}: Ctx, now: number) {
    try {
      const [id = '', made] = decryptFieldText(keys, 'door ticket', String(body.ticket ?? '')).split(' ')
      const age = now - Number(made)
      return age < ticketLifetimeMs && !spent.has(id) ? {id, age} : null
    } catch {
      return null
    }
  }

  function standing(ctx: Ctx) {
    const now = Date.parse(clock.now())
    const ticket = ctx.state.body.ticket ? ticketIn(ctx, now) : null
    const lane = ticket && ticket.age >= minWritingMs ? patient : hasty
    return {now, ticket, lane, wait: lane.wait(ctx.state.address, now)}
  }

  return {
    /**
     * Returns the encrypted token (ticket) to embed in a public form. It holds only a random ID and the time at which
     * the form was opened. A form that is shown again keeps its ticket.
     */
    ticketFor: (ctx: Ctx): string =>
      standing(ctx).ticket
        ? String(ctx.state.body.ticket)
        : encryptFieldText(keys, 'door ticket', `${randomUUID()} ${Date.parse(clock.now())}`),

    /**
     * Returns how many seconds the sender must wait under the rate limit, so that the request can be rejected without
     * rendering the form. Returns 0 if the request has a valid ticket (the token that was issued with the form).
     */
    turnsAway(ctx: Ctx): number {
      const {ticket, wait} = standing(ctx)
      return ticket ? 0 : wait
    },

    /**
     * Counts a submission against its rate limit, and queues `save` to store it.
     * @throws Refusal too-many
     */
    pass<T>(ctx: Ctx, save: () => Promise<T>): Promise<T> {
      const {now, ticket, lane, wait} = standing(ctx)
      assertNotRateLimited(ctx, ticket && lane === hasty ? Math.min(wait, minWritingMs / 1000) : wait)
      lane.take(ctx.state.address, now)
      for (const [id, until] of spent) {
        if (until > now) break
        spent.delete(id)
      }
      if (ticket) spent.set(ticket.id, now + ticketLifetimeMs)
      return inTurn(save)
    },
  }
}
