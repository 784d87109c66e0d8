// The types of audit trail events, which are stored permanently.

/** The part of an event that an action supplies. The transaction adds who did it, when and from where. */
export type NewEvent = {
  /** `module.entity.verb`, past tense: `personnel.official.corrected`. */
  type: string
  /** The record's permission subject, such as `Official`. */
  subject: string
  subjectId: string
  /** The unit responsible for the record, if any. */
  unitId?: string | null
  actingFor?: string | null
  /** The old values of the changed fields, whose new values are in `after`. Encrypted fields stay encrypted. */
  before?: Record<string, unknown>
  after?: Record<string, unknown>
  /** The reason that the actor entered. */
  reason?: string
  /** Shows the event to the oversight officers until one of them, other than the actor, acknowledges it. */
  alert?: Alert | undefined
}

/** A value in an alert's message: text, a number, a nested message (such as a role's name) or a list. */
export type AlertValue = string | number | Alert | AlertValue[]

/**
 * The message of an alert to the oversight officers, stored as a translation key and its values. Officers see the
 * message even if they may not read the affected record, unless that record is secret. The user who caused the alert
 * may not acknowledge it, and neither may the account named in `concerns`.
 */
export type Alert = {key: string; values?: Record<string, AlertValue>; concerns?: string | null}

export type Event = {
  id: string
  at: string
  accountId: string | null
  actor: string
  actingFor: string | null
  type: string
  subject: string
  subjectId: string
  unitId: string | null
}

/** The part of an event that says which record it is about. */
export type RecordedEvent = Pick<Event, 'type' | 'subject' | 'subjectId'> & {
  alert?: Alert & {unitId: string | null}
  /** The names of the changed fields, if the event records their old and new values. */
  changedFields?: string[]
}

/**
 * Limits an event listener to changes of the record types named in `hears`. Without `hears`, the listener receives
 * every event.
 */
export type EventFilter = {hears?: readonly string[]}

/** Whether an event type records only read access, such as viewing, exporting or printing. */
export const isReadAccessEvent = (type: string): boolean =>
  /\.(viewed|revealed|(\w+-)?exported|printed|downloaded)$/.test(type)

/** Event types, besides read access, that are still allowed while the system clock is suspected to be wrong. */
const clockIndependentTypes = [
  // Further events that only read data, but whose names `isReadAccessEvent` does not recognise. `traffic.begun` must be
  // allowed because exporting the traffic log for the first time records that event.
  /-(downloaded|exported)$|\.(sealed-file-read|complainant-opened|traffic\.begun)$/,
  // Signing in and regaining access to an account.
  /^identity\.(sign-in\.|factor\.|account\.(link-|password-|session-|signed-out-|language-|sign-on-))/,
  // Events that revoke access: closing an account, revoking a role, or ending an API token.
  /^identity\.(account\.closed|role-grant\.revoked)|^api\.token\.(revoked|ended)/,
  /^(backup|health)\./,
]

export const isEventAllowedWithSuspectClock = (type: string): boolean =>
  isReadAccessEvent(type) || clockIndependentTypes.some((types) => types.test(type))
