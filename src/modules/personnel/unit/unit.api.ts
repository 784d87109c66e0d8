import {z} from 'zod'
import {canSome} from '#core'
import {notFound} from '#lib'
import {input, listOperation, output} from '#services/api'
import {unitKinds, unitsPath} from './unit.ts'
import {unitDirectory} from './unit-directory.ts'
import {loadOpenUnits, matchesUnitSearch} from './unit-list.ts'

const {text} = output

const item = z
  .object({
    id: output.id,
    href: output.href,
    name: text.describe('Its own name.'),
    label: text.describe('Its name as other lists give it, which for a group includes its office.'),
    abbreviation: text.nullable().describe('Its short name; null without one.'),
    kind: text.describe(`One of: ${unitKinds.join(', ')}.`),
    ministry: text.describe('Its ministry.'),
    parentId: output.id.nullable().describe('The unit that it belongs to; null for the province.'),
    reportsToId: output.id.nullable().describe('The unit that it reports to; null for the province.'),
    people: z
      .int()
      .nullable()
      .describe('Its serving staff, without subunits; null for another day, or if the reader may not see them.'),
  })
  .meta({id: 'Unit'})

export const listUnits = listOperation({
  path: unitsPath,
  summary: 'Open units, each before those that belong to it',
  title: 'personnel.unit.many',
  query: {
    q: input.text(255).optional().describe('Words in the name or abbreviation.'),
    on: input.date.optional().describe('The units as they were on this day.'),
  },
  item,
  async open({deps, ability, today, query: {q = '', on = today}}) {
    if (!canSome(ability, 'read', 'Unit')) throw notFound()
    const day = on === today ? null : on
    const {units, people} = await loadOpenUnits(deps, ability, day)
    const found = new Map(units.filter((unit) => matchesUnitSearch(unit, q)).map((unit) => [unit.id, unit]))
    const rows = [...(await unitDirectory(deps.db, day ?? undefined)).values()].flatMap(({id, label}) => {
      const unit = found.get(id)
      return unit ? {...unit, label} : []
    })
    return {
      source: {columns: [], readAll: () => rows},
      present: (page: readonly (typeof rows)[number][]) => ({
        items: page.map(({id, name, label, abbreviation, kind, ministry, parentId, reportsToId}) => ({
          ...{id, href: `${unitsPath}/${id}`, name, label, abbreviation, kind, ministry, parentId, reportsToId},
          people: people?.get(id) ?? null,
        })),
      }),
    }
  },
})
