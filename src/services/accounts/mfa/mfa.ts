// Where the second factor is asked for, and for how long a proof counts.
import type {Factor} from './tables.ts'

export const paths = {
  proof: '/sign-in/factor',
  app: '/sign-in/factor/app',
  passkey: '/sign-in/factor/passkey',
  own: '/account/factor',
}

export const resetPath = (id: string): string => `/accounts/factor-resets/${id}`

/** The path of a step, with the page to go to afterwards. */
export const leadingTo = (step: string, to: string): string =>
  to === '/' ? step : `${step}?to=${encodeURIComponent(to)}`

/** Minutes for which a session may await its second factor: enough to install an app. */
export const gateMinutes = 30

/** Minutes after a proof in which factors may be added and removed. */
export const freshMinutes = 10

export const mostPasskeys = 10

export const isWithin = (minutes: number, since: string, now: string): boolean =>
  Date.parse(now) - Date.parse(since) < minutes * 60_000

/** Apps and passkeys, without the codes that stand in for them. */
export const devicesIn = (factors: Factor[]): Factor[] => factors.filter(({kind}) => kind !== 'recovery')
