import {fileURLToPath} from 'node:url'
import type {Slice} from '#core'
import type {JudgedSubject, Rule} from '#core/rules'
import {type Catalogue, loadCatalogue} from '#core/rules/engine'
import {judgedOf} from './judged.ts'

const folder = fileURLToPath(new URL('../../../rules/', import.meta.url))

const known = new WeakMap<readonly Slice[], Catalogue>()

/**
 * The rules of law for the subjects that slices declare, read from `rules/` once.
 * @throws CatalogueError naming every wrong file and property
 */
export function catalogueOf({slices}: {slices: readonly Slice[]}): Catalogue {
  const read = known.get(slices)
  if (read) return read
  const catalogue = loadCatalogue(
    folder,
    judgedOf(slices).map(({subject}) => subject),
  )
  known.set(slices, catalogue)
  return catalogue
}

/** The rules that judge a subject. */
export const rulesOf = (catalogue: Catalogue, {subject, borrows, leaves}: JudgedSubject): Rule[] =>
  [...catalogue.rules.values()].filter(
    (rule) => (rule.subject.name === subject.name && !leaves?.includes(rule.id)) || borrows?.includes(rule.id),
  )
