import {fileURLToPath} from 'node:url'
import type {Module} from '#core'
import type {Rule, RuleSubject} from '#core/rules'
import {type Catalogue, loadCatalogue} from '#core/rules/engine'
import {cacheFor} from '#lib'
import {ruleSubjectsOf} from './rule-subject.ts'

const folder = fileURLToPath(new URL('../../../rules/', import.meta.url))

const known = new WeakMap<readonly Module[], Catalogue>()

/**
 * The rules of law for the subjects that modules declare, read from `rules/` once.
 * @throws CatalogueError naming every wrong file and property
 */
export function catalogueOf({modules}: {modules: readonly Module[]}): Catalogue {
  const read = known.get(modules)
  if (read) return read
  const catalogue = loadCatalogue(
    folder,
    ruleSubjectsOf(modules).map(({subject}) => subject),
  )
  known.set(modules, catalogue)
  return catalogue
}

const cachedRules = cacheFor<Catalogue, readonly Rule[]>(1000)

/** The rules that judge a subject. */
export const rulesOf = (catalogue: Catalogue, {subject, borrows, leaves}: RuleSubject): readonly Rule[] =>
  cachedRules(catalogue, subject.name, () =>
    [...catalogue.rules.values()].filter(
      (rule) => (rule.subject.name === subject.name && !leaves?.includes(rule.id)) || borrows?.includes(rule.id),
    ),
  )
