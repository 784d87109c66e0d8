// The list of officials is the most visited page. Its statements are written by hand, one for each form of the
// question, so that every page costs one walk along an index in name order, however far down the list it is.

import {type SqlBool, sql} from 'kysely'
import {askTexts, type Buckets, byIndex, cachedTextsQuery, isServer, type Reader, textsQuery} from '#core'
import {englishTitles} from '#thai'
import {endOfDay, type Moment} from '../../entry/entry.ts'
import {inService, leftService, servesElsewhere} from '../official-status.ts'
import {lotsOf} from './bucket.ts'

export type Place = {sortKey: string; id: string}

export type OfficialListRow = {
  id: string
  name: string
  personnelType: string
  positionNumber: string | null
  positionTitle: string | null
  positionType: string | null
  positionLevel: string | null
  status: string
  unitId: string
  sortKey: string
}

/** The columns that a list can be filtered by. They are all in the indexes that lists use. */
const kinds = ['personnelType', 'positionType', 'positionLevel', 'status'] as const
export type Kind = (typeof kinds)[number]

export type OfficialListQuestion = {
  /** The units whose people are shown; null for all units. */
  units: readonly string[] | null
  /**
   * The reader himself, who is added unless one of the units is his. With `within`, only if he belongs to one of
   * those.
   */
  own: {id: string; within: readonly string[] | null} | null
  only: Partial<Record<Kind, string>>
  /** A part of a name, position title or position number, as a search key; '' for no search. */
  text: string
  /** Whether the search leaves out former names. */
  nowOnly?: boolean
  /** The only shelves where this text can be found (see `shelf.ts`); null to look through everybody. */
  shelves?: Buckets | null
  /** The place to go on from, in either direction; null for the beginning. */
  from: Place | null
  back: boolean
  limit: number
  /**
   * Whether to walk the index of all names instead of that of each unit, which is faster if most officials are shown.
   */
  wide: boolean
}

/**
 * What a list shows of each official: his present row, or rows of a past day joined to it. Each `?` takes the value
 * at its place.
 */
type View<R> = {
  name: string
  columns: {readonly [name in keyof R & string]: string}
  kinds: Record<Kind, string>
  joins: Written
  /**
   * A further condition. `leads`: it concerns the joined rows and leaves few officials, so it comes before any other
   * index.
   */
  where: Written & {leads: boolean}
}

type Written = {text: string; values: readonly unknown[]}
type Conditions = Pick<View<Place>, 'kinds' | 'where'>

const nothing = {text: '', values: []}

/** `statusOf` in SQL. */
const statusSql = (table: string, isElsewhere: string) =>
  `(case when ${table}.status = '${leftService}' and ${isElsewhere} = 1 then '${servesElsewhere}' else ${table}.status end)`

/** The space that `fullName` writes after an English title. */
const spaceAfterTitle = `case when official.title in ('${englishTitles.join("', '")}') then ' ' else '' end`

/** The columns of today's row. */
export const columns = {
  id: 'official.id',
  name: `concat(official.title, ${spaceAfterTitle}, official.first_name, ' ', official.surname)`,
  personnelType: 'official.personnel_type',
  positionNumber: 'official.position_number',
  positionTitle: 'official.position_title',
  positionType: 'official.position_type',
  positionLevel: 'official.position_level',
  // asked apart, and only about those who are gone, because the indexes of lists do not hold it
  status: statusSql('official', '(select whole.is_elsewhere from official whole where whole.id = official.id)'),
  unitId: 'official.unit_id',
  sortKey: 'official.sort_key',
} as const satisfies Record<keyof OfficialListRow, string>

export const ofToday: View<OfficialListRow> = {
  name: 'officials',
  columns,
  kinds: columns,
  joins: nothing,
  where: {...nothing, leads: false},
}

/** A page of rows in name order, plus one more if there is a next page. Going back, in reverse order. */
export const listOfficials = (db: Reader, question: OfficialListQuestion): Promise<OfficialListRow[]> =>
  listAs(db, question, ofToday)

/** The same with the columns of a view. */
export async function listAs<R extends Place>(db: Reader, question: OfficialListQuestion, view: View<R>): Promise<R[]> {
  if (question.units?.length === 0 && question.own === null) return []
  const {shelves: buckets} = question
  if (!buckets) return ask(db, question, view)
  const found: R[] = []
  for (const some of lotsOf(buckets, question)) {
    found.push(...(await ask(db, {...question, shelves: some}, view)))
    if (found.length >= question.limit) return found.slice(0, question.limit)
  }
  return found
}

function ask<R extends Place>(db: Reader, question: OfficialListQuestion, view: View<R>): Promise<R[]> {
  const {wide, units, own, text, shelves: buckets, from, back, limit} = question
  const isInService = question.only.status === inService
  const only = kinds.filter((kind) => question.only[kind] !== undefined && !(kind === 'status' && isInService))
  const walks = walksOf(question)
  // MariaDB builds a union completely, and shelves are in no order. So only keys are collected first, and whole rows
  // are read for those shown.
  const isGathered = Boolean(buckets) || (walks.length > 1 && isServer(db))
  const joinsEarly = !isGathered || view.where.leads || only.length > 0 || isInService
  const shape = `${view.name}|${view.where.text}|${isServer(db)}|${wide}|${units?.length}|${own ? (own.within?.length ?? 'any') : ''}|${only}|${isInService}|${text !== '' && (question.nowOnly ? 'now' : 'ever')}|${buckets?.length}|${from !== null}|${back}|${limit}`
  const query = cachedTextsQuery(shape, () => {
    const direction = back ? ' desc' : ''
    const order = `order by sortKey${direction}, id${direction} limit ${limit}`
    const joined = joinsEarly ? view.joins.text : ''
    const walked = walks.map(({index, where}) => {
      const all = [...where(), ...conditionsOf(question, only, view)]
      return `official${index && !view.where.leads ? byIndex(db, index) : ''}${joined}${all.length > 0 ? ` where ${all.join(' and ')}` : ''}`
    })
    const keys = walked.map((walk) => `select official.id as id, official.sort_key as sortKey from ${walk} ${order}`)
    const gathered = keys.length > 1 ? `${keys.map((each) => `(${each})`).join(' union all ')} ${order}` : keys[0]
    return textsQuery<R>(db, {columns: view.columns, order: ['sortKey', 'id']}, (selected) =>
      isGathered
        ? `select ${selected} from (${gathered}) as shown join official on official.id = shown.id${view.joins.text}
          order by shown.sortKey${direction}, shown.id${direction} limit ${limit}`
        : `${walked.map((walk) => `select ${selected} from ${walk}`).join(' union all ')} ${order}`,
    )
  })
  const shared = sharedValues(question, only, view)
  const values = walks.flatMap((walk) => [...(joinsEarly ? view.joins.values : []), ...walk.values, ...shared])
  return askTexts(db, query, isGathered ? [...values, ...view.joins.values] : values)
}

/** One walk along an index. `where` is called only when the statement is built, once for each form of question. */
type Walk = {index: string | null; where: () => string[]; values: Iterable<unknown>}

const byName = 'official_by_name'

function walksOf({units, own, shelves: buckets, wide}: OfficialListQuestion): Walk[] {
  const one = own ? ownWalk(own, units ?? []) : null
  if (buckets) {
    const on = `official.shelf in (${marks(buckets)})`
    const reach = `official.unit_id in (${marks(units ?? [])})`
    const index = 'official_by_shelf'
    if (units === null) return [{index, where: () => [on], values: buckets}]
    if (!one) return [{index, where: () => [on, reach], values: [...buckets, ...units]}]
    const either = () => [on, `(${units.length > 0 ? `${reach} or ` : ''}${one.where().join(' and ')})`]
    return [{index, where: either, values: [...buckets, ...units, ...one.values]}]
  }
  if (units === null) return [{index: byName, where: () => [], values: []}]
  const all = {index: byName, where: () => [`official.unit_id in (${marks(units)})`], values: units}
  const each = (unit: string) => ({index: 'official_by_unit', where: () => ['official.unit_id = ?'], values: [unit]})
  return [...(wide && units.length > 0 ? [all] : units.map(each)), ...(one ? [one] : [])]
}

function ownWalk({id, within}: NonNullable<OfficialListQuestion['own']>, units: readonly string[]): Walk {
  const where = (more: string[]) => () => ['official.id = ?', ...more]
  if (within) return {index: null, where: where([`official.unit_id in (${marks(within)})`]), values: [id, ...within]}
  const elsewhere = units.length > 0 ? [`official.unit_id not in (${marks(units)})`] : []
  return {index: null, where: where(elsewhere), values: [id, ...units]}
}

const marks = ({length}: {length: number}): string => Array(length).fill('?').join(', ')

/** Former names are stored after a space, so a current name is found before it. */
const beforeFormer = "between 1 and instr(concat(official.search_text, ' '), ' ')"

/** Officials whose present name, position title or position number contains the text. */
export const isFoundNow = (text: string) => sql<SqlBool>`instr(official.search_text, ${text}) ${sql.raw(beforeFormer)}`

const conditionsOf = (question: OfficialListQuestion, only: Kind[], view: Conditions): string[] => {
  const {text, nowOnly, from, back} = question
  const isNotGone = `coalesce(${view.kinds.status}, '') not in ('${leftService}', '${servesElsewhere}')`
  const beyond = back ? '<' : '>'
  return [
    ...(view.where.text === '' ? [] : [view.where.text]),
    ...only.map((kind) => `${view.kinds[kind]} = ?`),
    ...(question.only.status === inService ? [isNotGone] : []),
    ...(text === '' ? [] : [`instr(official.search_text, ?) ${nowOnly ? beforeFormer : '> 0'}`]),
    ...(from ? [`official.sort_key ${beyond}= ? and (official.sort_key ${beyond} ? or official.id ${beyond} ?)`] : []),
  ]
}

function sharedValues({only: chosen, text, from}: OfficialListQuestion, only: Kind[], {where}: Conditions): unknown[] {
  const values = [...where.values, ...only.map((kind) => chosen[kind])]
  if (text !== '') values.push(text)
  if (from) values.push(from.sortKey, from.sortKey, from.id)
  return values
}

/** The official with a national id, by its index value. */
export const officialByIndex = (db: Reader, index: string) =>
  db.selectFrom('official').select(['id', 'unitId']).where('nationalIdIndex', '=', index).executeTakeFirst()

// The list of officials as of a past moment. It is read in name order like that of today, and each row is joined to
// the posting and status of that time. Whom a reader may see still depends on the units of today.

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
  status: statusSql('status', 'status.is_elsewhere'),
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
