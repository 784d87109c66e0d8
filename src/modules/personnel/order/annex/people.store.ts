// Finds the officials that the rows of an annex mean: by national id, or by name when only one official has it.
import {type Ability, can, type Reader, readInBatches} from '#core'
import type {Keys} from '#lib'
import {findOfficialsByName} from '#services/accounts'
import {fullName, isSameName} from '#thai'
import {nationalIdIndex} from '../../official/official-row.ts'
import type {RowProblem} from '../../workbook/list-import.ts'
import {type AnnexOfficialFinder, type AnnexRow, annexHeadings, formatAnnexRowName} from './annex.ts'

/** Loads the officials for all annex rows at once, and returns a function that finds one by national ID or name. */
export async function createAnnexOfficialFinder(
  db: Reader,
  ability: Ability,
  keys: Pick<Keys, 'index'>,
  rows: readonly AnnexRow[],
): Promise<AnnexOfficialFinder> {
  const indexes = new Map<string, string>()
  for (const row of rows) {
    const {nationalId} = row.values
    if (nationalId) indexes.set(nationalId, nationalIdIndex(keys, nationalId))
  }
  // Visibility is checked in memory, because in SQL the condition makes the database scan by unit instead of by name.
  const isSeen = (person: {id: string; unitId: string}) => can(ability, 'read', 'Official', person)
  const known = (await selectByIdIndexes(db, indexes.values())).filter(isSeen)
  const byIndex = new Map(known.map((person) => [person.nationalIdIndex, person]))
  const called = await findOfficialsByName(db, null, rows.map(formatAnnexRowName).filter(Boolean))
  return (nationalId, name) => {
    const bearers = (called.get(name) ?? []).filter(isSeen)
    if (nationalId !== '') {
      const person = byIndex.get(indexes.get(nationalId) ?? '')
      if (!person) return rowProblem('nationalId', 'annex.problem.unknownId', 'checkId')
      const nameMatches = name === '' || bearers.some(({id}) => id === person.id) || isSameName(fullName(person), name)
      return nameMatches ? person : rowProblem('name', 'annex.problem.otherName', 'otherName')
    }
    if (name === '') return rowProblem('name', 'annex.problem.nobody', 'nobody')
    const [person, ...others] = bearers
    if (!person) return rowProblem('name', 'annex.problem.unknownName', 'unknownName')
    return others.length === 0 ? person : rowProblem('name', 'annex.problem.severalNamed', 'severalNamed')
  }
}

const rowProblem = (field: 'nationalId' | 'name', key: string, todo: string): RowProblem => ({
  column: annexHeadings[field],
  problem: {key},
  todo: {key: `annex.todo.${todo}`},
})

const columns = ['id', 'title', 'firstName', 'surname', 'unitId', 'nationalIdIndex'] as const

/** Selects officials by the blind indexes of their national IDs. The caller must check permissions. */
const selectByIdIndexes = (db: Reader, values: Iterable<string>): Promise<Person[]> =>
  readInBatches(new Set(values), (batch) =>
    db.selectFrom('official').select(columns).where('nationalIdIndex', 'in', batch),
  )

type Person = Record<(typeof columns)[number], string>
