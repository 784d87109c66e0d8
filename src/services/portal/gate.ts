// Rate-limits public submissions. A person opens the form and takes time to write; a flood does not. Each kind has a
// limit of its own, so that a flood does not use up what people need.
import {randomUUID} from 'node:crypto'
import {setTimeout as pause} from 'node:timers/promises'
import type {Deps} from '#core'
import {Refusal, seal, unseal} from '#lib'
import type {Ctx} from '#web'
import {limit} from './allowance.ts'

const writingMs = 20_000
const longestRestMs = 300
const validMs = 86_400_000

/** @throws Refusal too-many, unless there is nothing to wait for */
export function refuseFor(ctx: Ctx, seconds: number): void {
  if (seconds === 0) return
  ctx.set('Retry-After', String(seconds))
  throw new Refusal('too-many', {key: 'door.wait', values: {count: Math.ceil(seconds / 60)}})
}

/**
 * Runs calls one by one, each followed by a pause nine times as long (at most `longestRestMs`), so that they take about
 * a tenth of the time.
 */
function paced() {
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

export function gateOf({keys, clock}: Pick<Deps, 'keys' | 'clock'>) {
  const patient = limit({most: 10, seconds: 300}, {most: 200, seconds: 10})
  const hasty = limit({most: 5, seconds: 600}, {most: 20, seconds: 180})
  const inTurn = paced()
  /** Used tickets, each remembered until it would have expired anyway. */
  const spent = new Map<string, number>()

  function ticketIn({state: {body}}: Ctx, now: number) {
    try {
      const [id = '', made] = unseal(keys, 'door ticket', String(body.ticket ?? '')).split(' ')
      const age = now - Number(made)
      return age < validMs && !spent.has(id) ? {id, age} : null
    } catch {
      return null
    }
  }

  function standing(ctx: Ctx) {
    const now = Date.parse(clock.now())
    const ticket = ctx.state.body.ticket ? ticketIn(ctx, now) : null
    const lane = ticket && ticket.age >= writingMs ? patient : hasty
    return {now, ticket, lane, wait: lane.wait(ctx.state.address, now)}
  }

  return {
    /** A ticket for the form, with only a random id and the time of opening. A form shown again keeps its own. */
    ticketFor: (ctx: Ctx): string =>
      standing(ctx).ticket
        ? String(ctx.state.body.ticket)
        : seal(keys, 'door ticket', `${randomUUID()} ${Date.parse(clock.now())}`),

    /** The seconds to wait for a request without a valid ticket, which has no form to show again; otherwise 0. */
    turnsAway(ctx: Ctx): number {
      const {ticket, wait} = standing(ctx)
      return ticket ? 0 : wait
    },

    /** Counts a submission, and runs `keep` to store it when its turn comes. @throws Refusal too-many */
    pass<T>(ctx: Ctx, save: () => Promise<T>): Promise<T> {
      const {now, ticket, lane, wait} = standing(ctx)
      refuseFor(ctx, ticket && lane === hasty ? Math.min(wait, writingMs / 1000) : wait)
      lane.take(ctx.state.address, now)
      for (const [id, until] of spent) {
        if (until > now) break
        spent.delete(id)
      }
      if (ticket) spent.set(ticket.id, now + validMs)
      return inTurn(save)
    },
  }
}
