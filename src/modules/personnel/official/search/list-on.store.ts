// The list of officials as of a past moment. It is read in name order like that of today, and each row is joined to
// the posting and status of that time. Whom a reader may see still depends on the units of today.
import type {Reader} from '#core'
import {endOfDay, type Moment} from '../../entry/entry.ts'
import {columns, listAs, type OfficialListQuestion, type OfficialListRow, type View} from './list.store.ts'

/** A row of the list. What is not known for that day is null. */
export type OfficialThenRow = Omit<OfficialListRow, 'unitId' | 'status'> & {
  unitId: string | null
  status: string | null
}

/**
 * `units` and `own` are the reader's reach today. `within` are the units in which somebody worked then; null for any.
 */
export type ThenQuestion = OfficialListQuestion & {within: readonly string[] | null}

const columnsThen = {
  ...columns,
  positionNumber: 'posting.position_number',
  positionTitle: 'posting.position_title',
  positionType: 'posting.position_type',
  positionLevel: 'posting.position_level',
  status: 'status.status',
  unitId: 'posting.unit_id',
}

export async function listOfficialsOn(
  db: Reader,
  {within, ...question}: ThenQuestion,
  moment: Moment,
): Promise<OfficialThenRow[]> {
  if (within?.length === 0) return []
  return listAs(db, question, viewOf(moment, within))
}

export function viewOf({asOf, knownOn}: Moment, within: readonly string[] | null): View<OfficialThenRow> {
  const end = knownOn === null ? null : endOfDay(knownOn)
  const known =
    end === null
      ? 'dated.superseded_at is null'
      : 'dated.recorded_at < ? and (dated.superseded_at is null or dated.superseded_at >= ?)'
  const values = end === null ? [asOf] : [end, end, asOf]
  // the latest row that had begun and was known, found by the index over official and day
  const joined = (name: string) => ` left join official_${name} ${name} on ${name}.id = (select dated.id
    from official_${name} dated where dated.official_id = official.id and ${known}
    and (dated.valid_from is null or dated.valid_from <= ?) order by dated.valid_from desc, dated.id desc limit 1)`
  const there = end === null ? 'official.entered_on <= ?' : 'official.entered_on <= ? and official.created_at < ?'
  const units = within ? `(${within.map(() => '?').join(', ')})` : ''
  // narrows it first, by an index, to those who were ever posted there
  const stood = ` and official.id in (select ever.official_id from official_posting ever where ever.unit_id in ${units})
    and posting.unit_id in ${units}`
  return {
    name: `officials then ${end === null}`,
    columns: columnsThen,
    kinds: columnsThen,
    joins: {text: joined('posting') + joined('status'), values: [...values, ...values]},
    where: {
      text: there + (within ? stood : ''),
      values: [asOf, ...(end === null ? [] : [end]), ...(within ? [...within, ...within] : [])],
      leads: within !== null,
    },
  }
}
