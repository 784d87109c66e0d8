// Finds officials by a name that somebody typed or wrote in a table.

import {type SqlBool, sql} from 'kysely'
import {createBucketIndex, preventIndexUse, type Reader} from '#core'
import {buildNormalisedSearchText, createPersonNameMatcher, fullName, toIdentifierComparisonKey} from '#thai'

export type OfficialNameMatch = {
  id: string
  name: string
  unitId: string
  positionNumber: string | null
  positionTitle: string | null
}

/** Writes an official's name with the position number in brackets, if the official has one. */
export const formatNameWithPositionNumber = ({
  name,
  positionNumber,
}: Pick<OfficialNameMatch, 'name' | 'positionNumber'>): string =>
  positionNumber ? `${name} (${positionNumber})` : name

/** Splits a name from a trailing position number in brackets, which distinguishes officials with the same name. */
export function splitNameAndPositionNumber(written: string): {name: string; positionNumber: string | null} {
  const found = /(?<=.)\(([^()]+)\)$/.exec(written)
  return {name: written.slice(0, found?.index).trim(), positionNumber: found?.[1] ?? null}
}

/** The maximum number of names looked up through the search index. For more, it is cheaper to read all officials. */
const maxIndexedNames = 20
const maxBuckets = 5000

/** The trigram index for finding officials by name. It is kept up to date by the personnel module. */
export const officialSearchIndex = createBucketIndex('officialTrigram')

/**
 * Finds the search index buckets that may contain any of these substrings. Returns null if all officials must be read.
 */
async function findCandidateBuckets(db: Reader, parts: string[]): Promise<number[] | null> {
  if (parts.length > maxIndexedNames || parts.includes('') || officialSearchIndex.hasUnwritten(db)) return null
  const buckets = new Set<number>()
  for (const part of new Set(parts)) for (const bucket of await officialSearchIndex.find(db, part)) buckets.add(bucket)
  return buckets.size > maxBuckets ? null : [...buckets]
}

/**
 * Finds all officials that each text may refer to (see `createPersonNameMatcher`), in one province or in all. The
 * caller must check permissions, and must never pick one of several matches automatically.
 */
export async function findOfficialsByName(
  db: Reader,
  provinceId: string | null,
  texts: readonly string[],
): Promise<Map<string, OfficialNameMatch[]>> {
  if (texts.length === 0) return new Map()
  // Search by the last few letters of each name. The beginning varies with the title and spacing that the user typed,
  // whereas the ending matches the personnel register.
  const endings = texts.map(
    (text) =>
      /[\p{L}\p{M}]{1,4}(?=[^\p{L}\p{M}]{0,9}$)/u.exec(
        buildNormalisedSearchText(splitNameAndPositionNumber(text).name),
      )?.[0] ?? '',
  )
  const buckets = await findCandidateBuckets(db, endings)
  const rows = await db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select([
      'official.id',
      'title',
      'firstName',
      'surname',
      'formerNames',
      'unitId',
      'positionNumber',
      'positionTitle',
    ])
    .$if(provinceId !== null, (query) =>
      query.where((eb) => preventIndexUse(eb('unit.provinceId', '=', provinceId ?? ''))),
    )
    .$if(buckets !== null, (query) =>
      query.where(sql<SqlBool>`official.shelf in (${sql.raw(buckets?.join() || 'null')})`),
    )
    .$if(texts.length <= maxIndexedNames, (query) =>
      query.where((eb) => eb.or(endings.map((ending) => eb('official.searchText', 'like', `%${ending}%`)))),
    )
    .execute()
  const bearersOf = createPersonNameMatcher(rows.sort((a, b) => (a.id < b.id ? -1 : 1)))
  function meantBy(text: string): OfficialNameMatch[] {
    const {name, positionNumber: post} = splitNameAndPositionNumber(text)
    const holders =
      post === null
        ? []
        : bearersOf(name).filter(
            (row) => toIdentifierComparisonKey(row.positionNumber ?? '') === toIdentifierComparisonKey(post),
          )
    return [...bearersOf(text), ...holders].map(({id, unitId, positionNumber, positionTitle, ...person}) => ({
      id,
      name: fullName(person),
      unitId,
      positionNumber,
      positionTitle,
    }))
  }
  return new Map(texts.map((text) => [text, meantBy(text)]))
}
