import {fileURLToPath} from 'node:url'
import type {Deps, Module} from '#core'
import type {Rule, RuleSubject} from '#core/rules'
import {type Catalogue, loadCatalogue} from '#core/rules/engine'
import {cacheFor} from '#lib'
import type {Day} from '#thai'
import {bangkokDay} from '#thai'
import {applyChanges, type OfficeCatalogue} from './change/apply.ts'
import {type Applied, withChange} from './change/office-law.ts'
import {ruleSubjectsOf} from './rule-subject.ts'

const folder = fileURLToPath(new URL('../../../rules/', import.meta.url))

const known = new WeakMap<readonly Module[], OfficeCatalogue>()

/**
 * The rules of law for the subjects that modules declare, read from `rules/` once.
 * @throws CatalogueError naming every wrong file and property
 */
export function shippedCatalogue({modules}: {modules: readonly Module[]}): OfficeCatalogue {
  const read = known.get(modules)
  if (read) return read
  const subjects = ruleSubjectsOf(modules).map(({subject}) => subject)
  const catalogue = {...loadCatalogue(folder, subjects), stamp: '', broken: new Map()}
  known.set(modules, catalogue)
  return catalogue
}

export type LawDeps = Pick<Deps, 'modules' | 'officeLaw'>

const changed = cacheFor<object, OfficeCatalogue>(1)

/** The shipped rules with the changes that the office has approved. */
export function catalogueOf(deps: LawDeps): OfficeCatalogue {
  const {changes, today} = deps.officeLaw
  const shipped = shippedCatalogue(deps)
  return changes.length === 0 ? shipped : changed(changes, today, () => applyChanges(shipped, changes, today))
}

/**
 * Returns a rule's citation as it was on a past date. Changes made after that date are ignored, even if the change or
 * its signature is backdated.
 */
export function citationOn(deps: LawDeps, ruleId: string, day: Day): Rule['citation'] | undefined {
  const wasThere = ({kind, approvedOn, recordedAt}: Applied) =>
    kind === 'add' || ((approvedOn ?? '') <= day && (!recordedAt || bangkokDay(recordedAt) <= day))
  const changes = deps.officeLaw.changes.filter((change) => change.ruleId === ruleId && wasThere(change))
  const shipped = shippedCatalogue(deps)
  return (changes.length === 0 ? shipped : applyChanges(shipped, changes, day)).rules.get(ruleId)?.citation
}

/** Returns the current rules, each with the citation and certainty that it had on the given date. */
export function catalogueOn(deps: LawDeps, day: Day): OfficeCatalogue {
  const now = catalogueOf(deps)
  if (day >= deps.officeLaw.today || deps.officeLaw.changes.length === 0) return now
  const rules = new Map(now.rules)
  for (const [id, rule] of rules) rules.set(id, {...rule, citation: citationOn(deps, id, day) ?? rule.citation})
  return {...now, rules}
}

/**
 * Returns `deps` with the rules needed to read a change's impact: the rules after the change, or the current rules if
 * the change removes its rule.
 */
export function lawWithRuleOf(deps: Deps, change: Applied): Deps {
  const trial = withChange(deps, change)
  return catalogueOf(trial).rules.has(change.ruleId) ? trial : deps
}

const cachedRules = cacheFor<Catalogue, readonly Rule[]>(1000)

/** Lists the rules against which a subject's records are checked. */
export const rulesOf = (catalogue: Catalogue, {subject, borrows, leaves}: RuleSubject): readonly Rule[] =>
  cachedRules(catalogue, subject.name, () =>
    [...catalogue.rules.values()].filter(
      (rule) => (rule.subject.name === subject.name && !leaves?.includes(rule.id)) || borrows?.includes(rule.id),
    ),
  )
