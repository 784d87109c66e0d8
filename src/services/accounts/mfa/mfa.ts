// The paths and time limits of multi-factor authentication.
import type {AccountFactor} from './tables.ts'

export const mfaPaths = {
  proof: '/sign-in/factor',
  app: '/sign-in/factor/app',
  passkey: '/sign-in/factor/passkey',
  own: '/account/factor',
}

export const factorResetPath = (id: string): string => `/accounts/factor-resets/${id}`

/** Adds the page to open afterwards, as the `to` parameter, to the path of a second-factor step. */
export const appendReturnPath = (step: string, to: string): string =>
  to === '/' ? step : `${step}?to=${encodeURIComponent(to)}`

/** Minutes for which a session may await its second factor: enough to install an app. */
export const secondFactorTimeoutMinutes = 30

/** The number of minutes after authentication during which second factors may be added and removed. */
export const recentAuthMinutes = 10

export const maxPasskeys = 10

export const isWithinMinutes = (minutes: number, since: string, now: string): boolean =>
  Date.parse(now) - Date.parse(since) < minutes * 60_000

/** Returns only the apps and passkeys among the factors, without the recovery codes. */
export const excludeRecoveryCodes = (factors: AccountFactor[]): AccountFactor[] =>
  factors.filter(({kind}) => kind !== 'recovery')
