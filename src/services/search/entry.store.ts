// The shared search index, for records that have no index of their own. Saving a record writes just one row, in
// `unindexedBucket`, which every search scans in full. A background job later indexes the entry in the bucket for its
// date. This avoids writing one row per trigram (three-character sequence) in the record's transaction.
import {type Expression, type SelectQueryBuilder, type SqlBool, sql} from 'kysely'
import {
  type Ability,
  cachedQuery,
  createBucketIndex,
  inBatches,
  lockRow,
  preventIndexUse,
  type Reader,
  type TrigramTable,
  updateManyRows,
  upsertManyRows,
  type Writer,
} from '#core'
import {createObjectCache} from '#lib'
import {buildNormalisedSearchText, type Day, type Lang} from '#thai'
import {
  calculateSearchBucket,
  findCandidateSearchBuckets,
  placeholderDateForUndatedRecords,
  unindexedBucket,
} from './bucket.ts'
import {parseSearchCursor, selectLookupWords} from './search.ts'
import type {SearchHit, SearchIndex, SearchKind, SearchRequest, SearchSource} from './source.ts'

declare module '#core' {
  interface Database {
    searchEntry: {id: string; part: number; shelf: number; onDay: Day; searchText: string}
    searchTrigram: TrigramTable
  }
}

// biome-ignore lint/suspicious/noExplicitAny: each source joins tables of its own
type Rows<R> = SelectQueryBuilder<any, any, R>

export type IndexedSourceDefinition<R> = {
  kind: SearchKind
  /**
   * The source's partition of the index, from 1 to 127. The number is stored, so it must be unique and never change.
   */
  part: number
  table: string
  /** Selects all searchable records, with the columns needed for searching and display. */
  rows(db: Reader): Rows<R>
  /**
   * Says which rows to reindex when a record changes. Each key is the record type in an audit event, and its value is
   * the column that refers to that record's ID.
   */
  follows: Record<string, string>
  /**
   * The column with each row's write time. Set it if one event relates to very many rows, so that only the rows just
   * written are reindexed.
   */
  writtenAt?: string
  /** Returns the texts to index. Include only fields that every reader of the record may see. */
  texts(row: R): (string | null)[]
  /**
   * A column of the record's table that already holds normalised search text. Searches read that column directly, so
   * its text is not copied into the index entry.
   */
  key?: string
  /** Returns the texts from which excerpts are taken. Defaults to `texts`. */
  passages?(row: R): (string | null)[]
  /**
   * Set if the records' texts can be redacted or destroyed. With `whole`, a text only ever disappears with its row, so the
   * index is rebuilt only after that.
   */
  erasable?: true | 'whole'
  day(row: R): Day | null
  may(ability: Ability): boolean
  readable(ability: Ability): Expression<SqlBool>
  show(row: R, ability: Ability, lang: Lang): Pick<SearchHit, 'href' | 'title' | 'under'>
  /** Locates the match within a long record, and returns hit properties that override those from `show`. */
  locate?(db: Reader, row: R, question: SearchRequest): Promise<Partial<SearchHit>>
}

type Values = Record<string, string | number>
type Entry = {id: string; onDay: Day}

const entryBatchSize = 500
const bucketingBatchSize = 2000

/** Creates the search provider for one record type, backed by the search index that modules share. */
export function createIndexedSource<R extends {id: string}>(about: IndexedSourceDefinition<R>): SearchSource {
  const {kind, may, part, table, rows} = about
  const buckets = createBucketIndex('searchTrigram', part)
  const queryFor = (ability: Ability) => cachedQuery((db, values: Values) => entriesQuery(db, about, ability, values))
  const withIds = cachedQuery((db, ids: Values) => rows(db).where(`${table}.id`, 'in', Object.values(ids)))
  const cache = createObjectCache<Ability, ReturnType<typeof queryFor>>(1)
  return {
    kind,
    may,
    index: createSourceIndex(about, buckets),
    async find(db, ability, question) {
      const {words, number, limit, lang} = question
      const params = {
        ...parseSearchCursor(question),
        from: question.from ?? '',
        number,
        limit,
        ...toNumberedParameters('word', words),
      }
      const query = cache(ability, '', () => queryFor(ability))
      const on = (lot: Iterable<number>) => query(db, {...params, ...toNumberedParameters('shelf', lot)})
      // A background job moves new search entries from `unindexedBucket` to their proper buckets. Read the unindexed
      // ones first, so that an entry that moves during this search is found twice instead of being missed.
      const fresh = await on([unindexedBucket])
      const bucketed: Entry[] = []
      const lists = await Promise.all(selectLookupWords(words).map((word) => buckets.listsOf(db, word)))
      for (const lot of findCandidateSearchBuckets(lists, question.from, params.day)) {
        bucketed.push(...(await on(lot)))
        if (bucketed.length >= limit) break
      }
      const places = new Map([...fresh, ...bucketed].map(({id, onDay}) => [onDay + id, id]))
      const first = [...places].sort(([a], [b]) => (a < b ? 1 : -1)).slice(0, limit)
      if (first.length === 0) return []
      const found = await withIds(
        db,
        toNumberedParameters(
          'id',
          first.map(([, id]) => id),
        ),
      )
      const byId = new Map((found as R[]).map((row) => [row.id, row]))
      const texts = about.passages ?? about.texts
      const hits: SearchHit[] = []
      for (const [place, id] of first) {
        const row = byId.get(id)
        if (!row) continue
        const located = await about.locate?.(db, row, question)
        hits.push({...about.show(row, ability, lang), day: about.day(row), place, texts: texts(row), ...located})
      }
      return hits
    },
  }
}

function toNumberedParameters(name: string, all: Iterable<string | number>): Values {
  const values: Values = {}
  let at = 0
  for (const each of all) values[name + at++] = each
  return values
}

function entriesQuery<R>(
  db: Reader,
  {part, table, rows, key, readable}: IndexedSourceDefinition<R>,
  ability: Ability,
  values: Values,
) {
  const all = (name: string) => Object.entries(values).flatMap(([each, is]) => (each.startsWith(name) ? [is] : []))
  const columns = ['searchEntry.searchText', ...(key ? [key] : [])]
  const has = (word: unknown) =>
    sql.join(
      columns.map((column) => sql`instr(${sql.ref(column)}, ${word}) > 0`),
      sql` or `,
    )
  const hasAll = sql<SqlBool>`(${sql.join(all('word').map(has), sql`) and (`)})`
  const numberAt = sql`instr(search_entry.search_text, ${values.number})`
  const isWholeNumber = sql<SqlBool>`${numberAt} < 2 or substr(search_entry.search_text, ${numberAt} - 1, 1) not between '0' and '9'`
  const record = rows(db)
    .clearSelect()
    .select(`${table}.id`)
    .whereRef(`${table}.id`, '=', 'searchEntry.id')
    .where(preventIndexUse(readable(ability)))
    .$if(key !== undefined, (query) => query.where(hasAll))
  const {day, id, from, limit} = values as {day: Day; id: string; from: Day; limit: number}
  return db
    .selectFrom('searchEntry')
    .select(['id', 'onDay'])
    .where('part', '=', sql.lit(part))
    .where('shelf', 'in', all('shelf') as number[])
    .where('onDay', '>=', from)
    .where(preventIndexUse(sql`on_day < ${day} or on_day = ${day} and id < ${id}`))
    .$if(key === undefined, (query) => query.where(hasAll))
    .where(preventIndexUse(isWholeNumber))
    .where(preventIndexUse(sql`exists ${record}`))
    .orderBy('onDay', 'desc')
    .orderBy('id', 'desc')
    .limit(limit)
}

function createSourceIndex<R extends {id: string}>(
  about: IndexedSourceDefinition<R>,
  buckets: ReturnType<typeof createBucketIndex>,
): SearchIndex {
  const {part, table, rows, key, writtenAt} = about
  const id = `${table}.id`
  // Search keys contain no spaces, so joining with a space prevents a match across two fields.
  const textOf = (row: R) =>
    about
      .texts(row)
      .flatMap((text) => (text && buildNormalisedSearchText(text)) || [])
      .join(' ')
  const enter = (db: Writer, found: R[]) =>
    upsertManyRows(
      db,
      'searchEntry',
      found.map((row) => ({
        id: row.id,
        part,
        shelf: unindexedBucket,
        onDay: about.day(row) ?? placeholderDateForUndatedRecords,
        searchText: textOf(row),
      })),
    )
  const follows = Object.entries(about.follows).map(([subject, column]) => {
    const of = (db: Reader, ids: string[], now: string) =>
      rows(db)
        .where(column, 'in', ids)
        .$if(writtenAt !== undefined, (query) => query.where(writtenAt ?? '', '=', now)) as Rows<R>
    return {subject, column, of, ofOne: cachedQuery((db, {one, now}: {one: string; now: string}) => of(db, [one], now))}
  })
  return {
    part,
    async follow({db, now}, events) {
      for (const {subject, column, of, ofOne} of follows) {
        const ids = new Set(events.flatMap((event) => (event.subject === subject && event.subjectId) || []))
        await inBatches([...ids], async (some) => {
          const [one = ''] = some
          const found = (await (some.length === 1 ? ofOne(db, {one, now}) : of(db, some, now).execute())) as R[]
          await enter(db, found)
          const gone = column === id ? some.filter((each) => !found.some((row) => row.id === each)) : []
          // `forget` recognises by the remaining entry that the index must be rebuilt.
          if (gone.length > 0 && about.erasable !== 'whole')
            await db.deleteFrom('searchEntry').where('id', 'in', gone).execute()
        })
      }
    },
    async forget(db) {
      if (!about.erasable) return
      // Delete index entries whose record no longer exists. A concurrent transaction may have re-indexed a record while
      // it was being destroyed.
      const there = rows(db).clearSelect().select(id)
      const {numDeletedRows} = await db
        .deleteFrom('searchEntry')
        .where('part', '=', part)
        .where('id', 'not in', there)
        .executeTakeFirstOrThrow()
      if (about.erasable === 'whole' && Number(numDeletedRows) === 0) return
      await db.updateTable('searchEntry').set({shelf: unindexedBucket}).where('part', '=', part).execute()
      await buckets.clear(db)
    },
    async enterMissing(db, after) {
      const missing = rows(db)
        .where(id, '>', after)
        .where(preventIndexUse(sql`not exists (select 1 from search_entry where search_entry.id = ${sql.ref(id)})`))
        .orderBy(id)
        .limit(entryBatchSize)
      const found = (await lockRow(db, missing).execute()) as R[]
      await enter(db, found)
      return found.at(-1)?.id ?? null
    },
    async shelve(db) {
      const waiting = db
        .selectFrom('searchEntry')
        .selectAll()
        .where('part', '=', part)
        .where('shelf', '=', unindexedBucket)
      const entries = await lockRow(db, waiting.limit(bucketingBatchSize)).execute()
      const keys = new Map<string, string>()
      if (key)
        await inBatches(entries, async (some) => {
          const own = rows(db)
            .clearSelect()
            .select([id, `${key} as text`])
            .where(
              id,
              'in',
              some.map((it) => it.id),
            )
          for (const row of (await own.execute()) as {id: string; text: string}[]) keys.set(row.id, row.text)
        })
      const changes = entries.map((row) => ({row, next: {...row, shelf: calculateSearchBucket(row.onDay, row.id)}}))
      for (const {next} of changes) await buckets.note(db, next.shelf, `${next.searchText} ${keys.get(next.id) ?? ''}`)
      await buckets.write({db})
      await updateManyRows(db, 'searchEntry', changes)
      return entries.length
    },
  }
}
