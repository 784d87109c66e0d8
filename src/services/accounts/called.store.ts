// Finds officials by a name that somebody typed or wrote in a table.
import type {Reader} from '#core'
import {fullName, nameMatcher, numberKey, searchText} from '#thai'

export type Called = {
  id: string
  name: string
  unitId: string
  positionNumber: string | null
  positionTitle: string | null
}

/** The number of a post in brackets tells officials of the same name apart. */
export function nameAndPost(written: string): {name: string; positionNumber: string | null} {
  const found = /(?<=.)\(([^()]+)\)$/.exec(written)
  return {name: written.slice(0, found?.index).trim(), positionNumber: found?.[1] ?? null}
}

/** For more names it is cheaper to read everybody's. */
const maxSought = 20

/**
 * Everybody whom each of these texts may mean (see `nameMatcher`), in one province or in all. The caller must check
 * what the reader may know, and never picks one of several.
 */
export async function officialsCalled(
  db: Reader,
  provinceId: string | null,
  texts: readonly string[],
): Promise<Map<string, Called[]>> {
  if (texts.length === 0) return new Map()
  // titles and spaces vary, but a name ends as it does in the register
  const endings = texts.map((text) =>
    /[\p{L}\p{M}]{1,4}(?=[^\p{L}\p{M}]{0,9}$)/u.exec(searchText(nameAndPost(text).name)),
  )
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
    .$if(provinceId !== null, (query) => query.where('unit.provinceId', '=', provinceId ?? ''))
    .$if(texts.length <= maxSought, (query) =>
      query.where((eb) => eb.or(endings.map((ending) => eb('official.searchText', 'like', `%${ending ?? ''}%`)))),
    )
    .orderBy('official.id')
    .execute()
  const bearersOf = nameMatcher(rows)
  function meantBy(text: string): Called[] {
    const {name, positionNumber: post} = nameAndPost(text)
    const holders =
      post === null ? [] : bearersOf(name).filter((row) => numberKey(row.positionNumber ?? '') === numberKey(post))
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
