import type {Expression} from 'kysely'
import type {Day, Lang} from '#thai'
import type {Reader} from './db/database.ts'
import type {Ability, DefineAbilities} from './permissions/ability.ts'

/**
 * Describes a record type. Modules register it under the name used in permission rules, such as `Official`. Anyone who
 * may read a record may also read its audit events and files. `readable` returns a subquery (column `id`) of the
 * records that the user may read, or null if there are none. Pass it `field` to get only those on which that field is
 * readable.
 */
export interface RecordKind {
  label: string
  /**
   * The name of the message file whose `field.<column>` and `<column>.<value>` keys label the record's fields and
   * values on pages and in its history.
   */
  messages?: string
  /**
   * The prefix of the record's audit event types, such as `audit.finding`. Set it if the record has only `added`,
   * `changed` and `removed` events. Those events then need no translations of their own.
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
   * visible. `type` is the event's type, and is omitted for the record's current values.
   */
  fields?(ability: Ability, row: {subjectId: string; unitId: string | null; type?: string}): (field: string) => boolean
  /**
   * Whether a reader from whom `fields` withholds a value is told that an event of this type changed the field. By default
   * the reader is not, because the name of a field can reveal a secret record.
   */
  namesWithheldField?(type: string, field: string): boolean
  /**
   * A restricted field whose value is left out of audit events, but which a user might mention in the reason typed for
   * a change. These reasons are shown only to users who may read the field.
   */
  reasonField?: string
  /** Loads the names of records by ID in one query. Pass only the IDs of records that the user may read. */
  names?(db: Reader, ids: string[], lang: Lang): Promise<Map<string, string>>
  /**
   * For organisational units only: loads the name to print on each unit's letterhead. A group within an office is
   * printed under the name of that office.
   */
  letterheads?(db: Reader, ids: string[], on?: Day): Promise<Map<string, string>>
  /** For units: returns the title of the unit's head, or null if it is unknown. */
  headTitle?(db: Reader, id: string, name: string): Promise<string | null>
  /** Only for records of officials: loads the official's position and unit from their personnel file. */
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
  /**
   * Set for private records whose audit events nobody may read. The value is the part of their event types that names
   * the entity. The audit trail's filters do not offer these event types.
   */
  personal?: string
}
