// An event, as it is kept in the trail for ever.

/** The part of an event that an action supplies. The transaction adds who did it, when and from where. */
export type NewEvent = {
  /** `module.entity.verb`, past tense: `personnel.official.corrected`. */
  type: string
  /** The subject's name in abilities: `Official`. */
  subject: string
  subjectId: string
  /** The unit whose people may deal with it, if there is one. */
  unitId?: string | null
  actingFor?: string | null
  /** Only what changed. Encrypted fields stay encrypted here. */
  before?: Record<string, unknown>
  after?: Record<string, unknown>
  /** Why, in the actor's own words. */
  reason?: string
  /** Puts the event before the overseers until one of them, other than the actor, acknowledges it. */
  alert?: Alert | undefined
}

/** A value may be a message itself, such as the name of a role, or a list. */
export type AlertValue = string | number | Alert | AlertValue[]

/**
 * The sentence of an alert. Key and values are stored, and are read also by overseers who may not read the record,
 * unless it is secret. `concerns`: an account that may not acknowledge it either.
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

/** Looking at a record does not change it. */
export const isLook = (type: string): boolean => /\.(viewed|revealed|(\w+-)?exported|printed|downloaded)$/.test(type)

/** What may happen while the clock is in doubt, beside looking. */
const withoutDate = [
  // reading; the first export of the traffic log begins its record
  /-(downloaded|exported)$|\.(sealed-file-read|complainant-opened|traffic\.begun)$/,
  // getting into an account
  /^identity\.(sign-in\.|factor\.|account\.(link-|password-|session-|signed-out-|language-|sign-on-))/,
  // shutting somebody out
  /^identity\.(account\.closed|role-grant\.revoked)|^api\.token\.(revoked|ended)/,
  /^(backup|health)\./,
]

export const needsNoDate = (type: string): boolean => isLook(type) || withoutDate.some((types) => types.test(type))
