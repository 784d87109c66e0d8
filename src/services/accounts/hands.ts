// Events after which an account may have a new owner, so access given to the previous one must end.
import type {Recorded} from '#core'

const ending = [
  'identity.account.closed',
  'identity.account.link-used',
  'identity.account.sign-on-ended',
  'identity.factor.reset',
]

/** The accounts that were closed, got their password by a link, or lost their second factor or link to a provider. */
export const accountsWithResetAccess = (events: readonly Recorded[]): string[] =>
  events.filter(({type}) => ending.includes(type)).map(({subjectId}) => subjectId)

/** Only the first app or passkey of an account comes together with recovery codes. */
export const accountsWithFirstFactor = (events: readonly Recorded[]): string[] =>
  events.some(({type}) => /^identity\.factor\.\w+-added$/.test(type))
    ? events.filter(({type}) => type === 'identity.factor.codes-made').map(({subjectId}) => subjectId)
    : []
