// The personnel sources of the global search: units, people, positions, orders, and the numbers of certificates and
// letters.

import {type SqlBool, sql} from 'kysely'
import {type Ability, canSome, preventIndexUse, type Reader, translator, visible} from '#core'
import {formatDocumentNumber} from '#services/registers'
import {createIndexedSource, type SearchRequest, type SearchSource, selectLookupWords} from '#services/search'
import {bangkokDay, fullName, readTitle, splitTitle} from '#thai'
import {certificatePrintPath} from './certificate/certificate.ts'
import {commissionLetterPath} from './liaison/liaison.ts'
import {resolveOfficialScope} from './official/list/list.ts'
import {officialPath} from './official/official.ts'
import {
  batchSearchBuckets,
  bucketsForAll,
  matchesCurrentOfficialText,
  officialListColumns,
} from './official/search/index.ts'
import {formatOrderNumber, orderPath} from './order/order.ts'
import {positionPath} from './position/position.ts'
import {findSimilarlyNamedOfficials} from './similar-names.store.ts'
import {unitSearchSource} from './unit/unit-search.ts'

/** If a search covers at most this many units, their officials are scanned directly without using the search index. */
const maxUnitsForDirectSearch = 3

/**
 * Matches a form of address before a name in a search, such as คุณ (Khun) or Dr. It must be stripped, because stored
 * names do not include it.
 */
const honorificPattern = /^(?:คุณหมอ|คุณครู|คุณ|ท่าน|พี่|น้อง|ลุง|ป้า|น้า|หมอ|(?:ดร|ผอ|นพ|พญ|mrs|mr|ms|dr)\.?|khun)/
/**
 * Forms of address that also occur in position titles. The search treats them as forms of address only when they are
 * attached to a name.
 */
const positionHonorificPattern = /^(?:ครู|อาจารย์|หัวหน้า|ปลัด|รอง)/

const stripHonorific = (word: string): string => {
  const rest = word.replace(honorificPattern.test(word) ? honorificPattern : positionHonorificPattern, '')
  return rest.length > 1 ? rest : word
}

/** Removes personal titles and forms of address from search terms, because titles are stored separately from names. */
function withoutTitles(words: string[]): string[] {
  const names = words
    .filter((word) => !readTitle(word).ok && word.replace(honorificPattern, '') !== '')
    .map((word) => {
      // Strip a title only if more than one letter remains. For example, 'ส.ต.ง.' is an agency's abbreviation, not the
      // rank 'ส.ต.' followed by a name.
      const rest = splitTitle(word)?.rest ?? word
      return rest.replaceAll('.', '').length > 1 ? rest : word
    })
  return names.length > 0 ? names.sort((a, b) => b.length - a.length) : words
}

const officialsInOrder = (db: Reader) =>
  db
    .selectFrom('official')
    .select([
      'official.id',
      'official.sortKey',
      'official.positionTitle',
      sql<string>`${sql.raw(officialListColumns.name)}`.as('name'),
    ])
    .select(sql<string>`(select name from unit where unit.id = official.unit_id)`.as('unit'))
    .orderBy('official.sortKey')
    .orderBy('official.id')

async function searchOfficials(db: Reader, ability: Ability, {after, limit, ...question}: SearchRequest) {
  const words = withoutTitles(question.words)
  const from = after ? {id: after.slice(0, 26), sortKey: after.slice(26)} : null
  const knowsFormer = visible(ability, 'read', 'Official', 'official', 'formerNames')
  const has = (word: string) =>
    sql<SqlBool>`instr(official.search_text, ${word}) > 0 and (${matchesCurrentOfficialText(word)} or ${knowsFormer})`
  // If a search word begins with an honorific such as คุณ (Khun), also try the rest of the word, but only as the start
  // of a first name. So 'คุณกนก' finds the person กนก, while the ordinary word 'คุณภาพ' (quality) does not find every
  // text containing ภาพ.
  const hasOrIsCalled = (word: string) => {
    const name = stripHonorific(word)
    if (name === word) return has(word)
    const begins = sql`instr(lower(official.first_name), ${name}) = 1 or instr(${name}, lower(official.first_name)) = 1`
    return sql`(${has(word)} or ${has(name)} and (${begins}))`
  }
  const query = officialsInOrder(db)
    .where(preventIndexUse(sql`${sql.join(words.map(hasOrIsCalled), sql` and `)}`))
    .$if(from !== null, (all) => all.where(preventIndexUse(sql`(sort_key, id) > (${from?.sortKey}, ${from?.id})`)))
    .limit(limit)
  const readable = visible(ability, 'read', 'Official', 'official')
  const {units} = resolveOfficialScope(ability, 'read')
  if (units && units.length <= maxUnitsForDirectSearch) return query.where(readable).execute()
  const found = []
  for (const lot of batchSearchBuckets(await bucketsForAll(db, selectLookupWords(words.map(stripHonorific))), {
    from,
    back: false,
  })) {
    const on = sql<SqlBool>`official.shelf in (${sql.raw(lot.join())})`
    found.push(...(await query.where(on).where(preventIndexUse(readable)).execute()))
    if (found.length >= limit) break
  }
  return found.slice(0, limit)
}

type FoundOfficial = {id: string; name: string; sortKey: string; positionTitle: string | null; unit: string}

const personHit = ({id, name, sortKey, positionTitle, unit}: FoundOfficial) => ({
  href: officialPath(id),
  title: name,
  under: [positionTitle, unit].filter(Boolean).join(' · '),
  day: null,
  place: id + sortKey,
})

const people: SearchSource = {
  kind: 'people',
  may: (ability) => canSome(ability, 'read', 'Official'),
  find: async (db, ability, question) => (await searchOfficials(db, ability, question)).map(personHit),
  async findSimilar(db, ability, {words, limit}) {
    const ids = (await findSimilarlyNamedOfficials(db, ability, withoutTitles(words).map(stripHonorific))).slice(
      0,
      limit,
    )
    return ids.length === 0 ? [] : (await officialsInOrder(db).where('official.id', 'in', ids).execute()).map(personHit)
  },
}

const posts = createIndexedSource({
  kind: 'posts',
  part: 2,
  table: 'position',
  rows: (db: Reader) =>
    db
      .selectFrom('position')
      .innerJoin('unit', 'unit.id', 'position.unitId')
      .select(['position.id', 'position.number', 'position.title', 'unit.name as unit'])
      .where('position.abolishedOn', 'is', null),
  follows: {Position: 'position.id'},
  texts: () => [],
  key: 'position.searchText',
  day: () => null,
  may: (ability) => canSome(ability, 'read', 'Position'),
  readable: (ability) => visible(ability, 'read', 'Position', 'position'),
  show: ({id, number, title, unit}) => ({href: positionPath(id), title: `${number} ${title}`, under: unit}),
})

const orders = createIndexedSource({
  kind: 'orders',
  part: 3,
  table: 'personnelOrder',
  rows: (db: Reader) =>
    db.selectFrom('personnelOrder').select(['id', 'number', 'numberYear', 'subject', 'orderedOn', 'recordedAt']),
  follows: {Order: 'personnelOrder.id'},
  texts: (row) => [formatOrderNumber(row), row.subject],
  day: ({orderedOn, recordedAt}) => orderedOn ?? bangkokDay(recordedAt),
  may: (ability) => canSome(ability, 'read', 'Order'),
  readable: (ability) => visible(ability, 'read', 'Order', 'personnelOrder'),
  show: (row) => ({href: orderPath(row.id), title: row.subject, under: formatOrderNumber(row)}),
})

const numberOf = ({number, numberYear}: {number: string | number | null; numberYear: number | null}) =>
  formatDocumentNumber({number: number ?? '', year: numberYear ?? 0})

const certificates = createIndexedSource({
  kind: 'letters',
  part: 4,
  table: 'certificate',
  rows: (db: Reader) =>
    db
      .selectFrom('certificate')
      .innerJoin('official', 'official.id', 'certificate.officialId')
      .select(['certificate.id', 'number', 'numberYear', 'issuedOn', 'title', 'firstName', 'surname'])
      .where('certificate.number', 'is not', null),
  follows: {Certificate: 'certificate.id'},
  texts: (row) => [numberOf(row)],
  day: ({issuedOn}) => issuedOn,
  may: (ability) => canSome(ability, 'read', 'Certificate'),
  readable: (ability) => visible(ability, 'read', 'Certificate', 'official'),
  show: (row, _, lang) => ({
    href: certificatePrintPath(row.id),
    title: `${numberOf(row)} ${translator(lang)('certificate.one')}`,
    under: fullName(row),
  }),
})

const letters = createIndexedSource({
  kind: 'letters',
  part: 5,
  table: 'commissionLetter',
  rows: (db: Reader) => db.selectFrom('commissionLetter').select(['id', 'number', 'title', 'datedOn']),
  follows: {CommissionLetter: 'commissionLetter.id'},
  texts: ({number, title}) => [number, title],
  day: ({datedOn}) => datedOn,
  may: (ability) => canSome(ability, 'read', 'CommissionLetter'),
  readable: (ability) => visible(ability, 'read', 'CommissionLetter', 'commissionLetter'),
  show: ({id, number, title}, _, lang) => ({
    href: commissionLetterPath(id),
    title: `${number} ${title}`,
    under: translator(lang)('commissionLetter.one'),
  }),
})

export const sources = [unitSearchSource, people, posts, orders, certificates, letters]
