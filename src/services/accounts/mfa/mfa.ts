// The paths and time limits of multi-factor authentication.
import type {Factor} from './tables.ts'

export const paths = {
  proof: '/sign-in/factor',
  app: '/sign-in/factor/app',
  passkey: '/sign-in/factor/passkey',
  own: '/account/factor',
}

export const resetPath = (id: string): string => `/accounts/factor-resets/${id}`

/** Adds the page to open afterwards, as the `to` parameter, to the path of a second-factor step. */
export const leadingTo = (step: string, to: string): string =>
  to === '/' ? step : `${step}?to=${encodeURIComponent(to)}`

/** Minutes for which a session may await its second factor: enough to install an app. */
export const gateMinutes = 30

/** The number of minutes after authentication during which second factors may be added and removed. */
export const freshMinutes = 10

export const mostPasskeys = 10

export const isWithin = (minutes: number, since: string, now: string): boolean =>
  Date.parse(now) - Date.parse(since) < minutes * 60_000

/** Returns only the apps and passkeys among the factors, without the recovery codes. */
export const devicesIn = (factors: Factor[]): Factor[] => factors.filter(({kind}) => kind !== 'recovery')
