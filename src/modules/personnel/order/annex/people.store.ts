// Finds the officials that the rows of an annex mean: by national id, or by name when only one official has it.
import {type Ability, can, inBatches, type Reader} from '#core'
import type {Keys} from '#lib'
import {cleanText, sortKey, splitTitle} from '#thai'
import {nationalIdIndex} from '../../official/official-row.ts'
import type {RowProblem} from '../../workbook/listed.ts'
import {type AnnexRow, annexHeadings, nameIn, type PersonNamed} from './annex.ts'

/** Looks up all rows together. */
export async function annexPeople(
  db: Reader,
  ability: Ability,
  keys: Pick<Keys, 'index'>,
  rows: readonly AnnexRow[],
): Promise<PersonNamed> {
  const indexes = new Map<string, string>()
  const names = new Set<string>()
  for (const row of rows) {
    const {nationalId} = row.values
    if (nationalId) indexes.set(nationalId, nationalIdIndex(keys, nationalId))
    else for (const name of namesIn(nameIn(row))) names.add(keyOf(name))
  }
  // checked here, because within the query this condition makes the database walk the units instead of the names
  const isSeen = (person: Person) => can(ability, 'read', 'Official', person)
  const known = (await officialsWith(db, 'nationalIdIndex', indexes.values())).filter(isSeen)
  const byIndex = new Map(known.map((person) => [person.nationalIdIndex, person]))
  const byName = Map.groupBy((await officialsWith(db, 'sortKey', names)).filter(isSeen), ({sortKey: key}) => key)
  return (nationalId, name) => {
    if (nationalId !== '') {
      const person = byIndex.get(indexes.get(nationalId) ?? '')
      if (!person) return wrong('nationalId', 'annex.problem.unknownId', 'checkId')
      return name === '' || isCalled(person, name) ? person : wrong('name', 'annex.problem.otherName', 'otherName')
    }
    if (name === '') return wrong('name', 'annex.problem.nobody', 'nobody')
    const found = namesIn(name)
      .flatMap((each) => byName.get(keyOf(each)) ?? [])
      .filter((person) => isCalled(person, name))
    const [person, ...others] = new Map(found.map((each) => [each.id, each])).values()
    if (!person) return wrong('name', 'annex.problem.unknownName', 'unknownName')
    return others.length === 0 ? person : wrong('name', 'annex.problem.severalNamed', 'severalNamed')
  }
}

/** The name as written, and without its title. Both are tried, since a first name may begin like a title. */
function namesIn(text: string): string[] {
  const rest = splitTitle(text)?.rest
  return rest ? [text, rest] : [text]
}

/** The sort key of a name, as the register stores it. */
function keyOf(name: string): string {
  const [firstName = '', ...surname] = cleanText(name).split(' ')
  return sortKey(firstName, surname.join(' '))
}

const bare = (text: string): string => cleanText(text).replace(/\s/g, '')

function isCalled({title, firstName, surname}: Person, name: string): boolean {
  const called = [bare(firstName + surname), bare(title + firstName + surname)]
  return called.includes(bare(name)) || namesIn(name).some((each) => called.includes(bare(each)))
}

const wrong = (field: 'nationalId' | 'name', key: string, todo: string): RowProblem => ({
  column: annexHeadings[field],
  problem: {key},
  todo: {key: `annex.todo.${todo}`},
})

const columns = ['id', 'title', 'firstName', 'surname', 'unitId', 'nationalIdIndex', 'sortKey'] as const

/** The officials with one of these values, whoever asks. The caller must check what the reader may know. */
async function officialsWith(db: Reader, column: 'nationalIdIndex' | 'sortKey', values: Iterable<string>) {
  const found: Person[] = []
  await inBatches([...new Set(values)], async (batch) => {
    found.push(...(await db.selectFrom('official').select(columns).where(column, 'in', batch).execute()))
  })
  return found
}

type Person = Record<(typeof columns)[number], string>
