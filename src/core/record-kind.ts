import type {Expression} from 'kysely'
import type {Day, Lang} from '#thai'
import type {Reader} from './db/database.ts'
import type {Ability, DefineAbilities} from './permissions/ability.ts'

/**
 * A kind of record, by its subject's name in abilities. Whoever may read a record may read its events and files.
 * `readable` gives the readable ids as a subquery with the column `id`, or null when the ability reaches none; with
 * `field`, only the records on which that field may be read.
 */
export interface RecordKind {
  label: string
  /** Its file of messages, where `field.<column>` and `<column>.<value>` name what pages and the history show. */
  messages?: string
  /** The prefix of its event types, `audit.finding`, if all are added, changed or removed, which need no messages. */
  event?: string
  /** Who may do what with it, where the abilities of the module do not say so. */
  abilities?: DefineAbilities
  /** Its table, as in the database, if every row must have an event. Verifying the trail reports rows without one. */
  table?: string
  readable(db: Reader, ability: Ability, field?: string): Expression<{id: unknown}> | null
  /** The address of the record's page, where it has one. */
  href?(subjectId: string): string
  /** Which fields of an event's before and after this reader may see; all, where this is left out. */
  fields?(ability: Ability, row: {subjectId: string; unitId: string | null}): (field: string) => boolean
  /** A field that its events leave out but their reasons may mention: only its readers see them. */
  reasonField?: string
  /** The names of records by id, in one query. Ask only for records this reader may read. */
  names?(db: Reader, ids: string[], lang: Lang): Promise<Map<string, string>>
  /** For units: their names on a letterhead, where a group stands under the name of its office. */
  letterheads?(db: Reader, ids: string[], on?: Day): Promise<Map<string, string>>
  /** For a unit of this name: the title of its head, where it is known. */
  headTitle?(db: Reader, id: string, name: string): Promise<string | null>
  /** For an official: the post and the unit in the personnel file. */
  posting?(db: Reader, id: string): Promise<{post: string; unitId: string} | undefined>
  /** Their names on a day, for those that were renamed afterwards. */
  formerNames?(db: Reader, ids: string[], on: Day): Promise<Map<string, string>>
  /** Since when records have had their present names, for those that had another. */
  namedSince?(db: Reader, ids: string[], today: Day): Promise<Map<string, Day>>
  /**
   * Event types that occur daily and have a page of their own: they appear in the trail, but not in the record's
   * history.
   */
  routine?: string[]
  /** For records whose events nobody may read: the entity part of their event types, which filters then leave out. */
  personal?: string
}
