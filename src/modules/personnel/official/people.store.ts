// Officials for the search of the whole program, from their own shelves.
import {type SqlBool, sql} from 'kysely'
import {type Ability, canSome, type Reader, visible, withoutIndex} from '#core'
import {leadingOf, type Question, type Source} from '#services/search'
import {readTitle, splitTitle} from '#thai'
import {scopeOf} from './list/list.ts'
import {officialPath} from './official.ts'
import {bucketsForAll, columns, isFoundNow, lotsOf} from './search/index.ts'

/** The people of so few units are looked at directly. */
const fewUnits = 3

/** Forms of address, which no record stores. */
const polite = /^(?:คุณหมอ|คุณครู|คุณ|ท่าน|พี่|น้อง|ลุง|ป้า|น้า|หมอ|(?:ดร|ผอ|นพ|พญ|mrs|mr|ms|dr)\.?|khun)/
/** These are also words of position titles, so they are forms of address only when joined to a name. */
const byPosition = /^(?:ครู|อาจารย์|หัวหน้า|ปลัด|รอง)/

const withoutAddress = (word: string): string => {
  const rest = word.replace(polite.test(word) ? polite : byPosition, '')
  return rest.length > 1 ? rest : word
}

/** Titles are stored apart from the names. */
function withoutTitles(words: string[]): string[] {
  const names = words
    .filter((word) => !readTitle(word).ok && word.replace(polite, '') !== '')
    .map((word) => splitTitle(word)?.rest ?? word)
  return names.length > 0 ? names.sort((a, b) => b.length - a.length) : words
}

async function officialsFound(db: Reader, ability: Ability, {after, limit, ...question}: Question) {
  const words = withoutTitles(question.words)
  const from = after ? {id: after.slice(0, 26), sortKey: after.slice(26)} : null
  const knowsFormer = visible(ability, 'read', 'Official', 'official', 'formerNames')
  const has = (word: string) =>
    sql<SqlBool>`instr(official.search_text, ${word}) > 0 and (${isFoundNow(word)} or ${knowsFormer})`
  // 'คุณกนก' is somebody whose first name begins with กนก, but 'คุณภาพ' is not every text with ภาพ
  const hasOrIsCalled = (word: string) => {
    const name = withoutAddress(word)
    if (name === word) return has(word)
    const begins = sql`instr(lower(official.first_name), ${name}) = 1 or instr(${name}, lower(official.first_name)) = 1`
    return sql`(${has(word)} or ${has(name)} and (${begins}))`
  }
  const query = db
    .selectFrom('official')
    .select([
      'official.id',
      'official.sortKey',
      'official.positionTitle',
      sql<string>`${sql.raw(columns.name)}`.as('name'),
    ])
    .select(sql<string>`(select name from unit where unit.id = official.unit_id)`.as('unit'))
    .where(withoutIndex(sql`${sql.join(words.map(hasOrIsCalled), sql` and `)}`))
    .$if(from !== null, (all) => all.where(withoutIndex(sql`(sort_key, id) > (${from?.sortKey}, ${from?.id})`)))
    .orderBy('official.sortKey')
    .orderBy('official.id')
    .limit(limit)
  const readable = visible(ability, 'read', 'Official', 'official')
  const {units} = scopeOf(ability, 'read')
  if (units && units.length <= fewUnits) return query.where(readable).execute()
  const found = []
  for (const lot of lotsOf(await bucketsForAll(db, leadingOf(words.map(withoutAddress))), {from, back: false})) {
    const on = sql<SqlBool>`official.shelf in (${sql.raw(lot.join())})`
    found.push(...(await query.where(on).where(withoutIndex(readable)).execute()))
    if (found.length >= limit) break
  }
  return found.slice(0, limit)
}

export const people: Source = {
  kind: 'people',
  may: (ability) => canSome(ability, 'read', 'Official'),
  find: async (db, ability, question) =>
    (await officialsFound(db, ability, question)).map(({id, name, sortKey, positionTitle, unit}) => ({
      href: officialPath(id),
      title: name,
      under: [positionTitle, unit].filter(Boolean).join(' · '),
      day: null,
      place: id + sortKey,
    })),
}
