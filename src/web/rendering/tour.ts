// The demo's tours. A cookie holds the step that the visitor has reached, and every page shows it in a bar.
import {type Deps, translator} from '#core'
import type {Ctx} from '../http/context.ts'

/**
 * A guided tour of the demo for one account. Each step's text comes from the messages `tour.<account>.<step>.title` and
 * `.look`.
 */
export type Tour = {account: string; steps: {name: string; path(deps: Deps): Promise<string> | string}[]}

declare module '#core' {
  interface Module {
    tours?: Tour[]
  }
}

const tourCookie = 'mukda_tour'

export const listTours = ({modules}: Pick<Deps, 'modules'>): Tour[] => modules.flatMap(({tours}) => tours ?? [])

/** The path of a tour step. Steps are numbered from 1. */
export const tourStepPath = (account: string, step: number): string => `/demo/tours/${account}/${step}`

/**
 * Stores the current tour step in a cookie. The cookie includes the session ID, so the tour ends when the visitor
 * switches accounts.
 */
export function setTourStep(ctx: Ctx, at: {account: string; step: number} | null): void {
  const value = at && `${ctx.state.account?.sessionId}.${at.account}.${at.step}`
  ctx.cookies.set(tourCookie, value, {httpOnly: true, sameSite: 'lax', path: '/'})
}

export function buildDemoTourBar(ctx: Ctx, deps: Deps) {
  const [sessionId, account, place] = ctx.cookies.get(tourCookie)?.split('.') ?? []
  const tour = listTours(deps).find((each) => each.account === account)
  const step = Number(place)
  const name = tour?.steps[step - 1]?.name
  if (!tour || !name || sessionId !== ctx.state.account?.sessionId) return null
  const t = translator(ctx.state.lang)
  return {
    place: t('tour.place', {step, of: tour.steps.length}),
    title: t(`tour.${account}.${name}.title`),
    look: t(`tour.${account}.${name}.look`),
    href: tourStepPath(tour.account, step),
    next: step < tour.steps.length ? tourStepPath(tour.account, step + 1) : null,
  }
}
