import type {Expression} from 'kysely'
import type {Day, Lang} from '#thai'
import type {Reader} from './db/database.ts'
import type {Ability, DefineAbilities} from './permissions/ability.ts'

/**
 * Describes a record type, which is registered under its permission subject. Anyone who may read a record may read its
 * events and files. `readable` returns the readable IDs as a subquery with the column `id`, or null if there are none;
 * with `field`, only the records on which that field may be read.
 */
export interface RecordKind {
  label: string
  /**
   * The name of the message file whose `field.<column>` and `<column>.<value>` keys label the record's fields and
   * values on pages and in its history.
   */
  messages?: string
  /**
   * The prefix of the record's event types, such as `audit.finding`. Set it if the only verbs are `added`, `changed`
   * and `removed`, which need no messages of their own.
   */
  event?: string
  /** Defines the permissions for this record type, if the module's abilities do not. */
  abilities?: DefineAbilities
  /**
   * The table's name in the database, if every row must have an audit event. Verifying the trail reports rows without
   * an event.
   */
  table?: string
  readable(db: Reader, ability: Ability, field?: string): Expression<{id: unknown}> | null
  /** The address of the record's page, where it has one. */
  href?(subjectId: string): string
  /**
   * Returns a test of which fields the user may see in an event's before and after values. If omitted, all fields are
   * visible.
   */
  fields?(ability: Ability, row: {subjectId: string; unitId: string | null}): (field: string) => boolean
  /** A field that events omit but their reasons may mention. Only users who may read this field see the reasons. */
  reasonField?: string
  /** Loads the names of records by ID in one query. Pass only the IDs of records that the user may read. */
  names?(db: Reader, ids: string[], lang: Lang): Promise<Map<string, string>>
  /** For units: their names on a letterhead, where a group stands under the name of its office. */
  letterheads?(db: Reader, ids: string[], on?: Day): Promise<Map<string, string>>
  /** For units: returns the title of the unit's head, or null if it is unknown. */
  headTitle?(db: Reader, id: string, name: string): Promise<string | null>
  /** For an official: the post and the unit in the personnel file. */
  posting?(db: Reader, id: string): Promise<{post: string; unitId: string} | undefined>
  /** Loads the names that records had on a date, for the records that were renamed later. */
  formerNames?(db: Reader, ids: string[], on: Day): Promise<Map<string, string>>
  /** Loads the date since which each renamed record has had its current name. */
  namedSince?(db: Reader, ids: string[], today: Day): Promise<Map<string, Day>>
  /**
   * Event types that occur daily and have a page of their own: they appear in the trail, but not in the record's
   * history.
   */
  routine?: string[]
  /** For records whose events nobody may read: the entity part of their event types, which filters then leave out. */
  personal?: string
}
