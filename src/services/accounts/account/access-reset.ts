// Recognises the events after which an account may have a new owner, so that access granted to the previous owner can
// be ended.
import type {RecordedEvent} from '#core'

const accessResetEventTypes = [
  'identity.account.closed',
  'identity.account.link-used',
  'identity.account.sign-on-ended',
  'identity.factor.reset',
]

/**
 * Returns the ids of the accounts that, in these events, were closed, had their password set through a link, had their
 * second factor reset, or were unlinked from the identity provider.
 */
export const listAccountsWithAccessReset = (events: readonly RecordedEvent[]): string[] =>
  events.filter(({type}) => accessResetEventTypes.includes(type)).map(({subjectId}) => subjectId)

/**
 * Returns the IDs of the accounts that enabled two-factor authentication in these events, by adding their first
 * authenticator app or passkey. A first setup is recognised by the recovery codes that are created with it.
 */
export const listAccountsNewlyUsingTwoFactor = (events: readonly RecordedEvent[]): string[] =>
  events.some(({type}) => /^identity\.factor\.\w+-added$/.test(type))
    ? events.filter(({type}) => type === 'identity.factor.codes-made').map(({subjectId}) => subjectId)
    : []
