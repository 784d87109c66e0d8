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
}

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
