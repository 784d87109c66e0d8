import {fileURLToPath} from 'node:url'
import type {Deps, Module} from '#core'
import type {Rule, RuleSubject} from '#core/rules'
import {type Catalogue, loadCatalogue} from '#core/rules/engine'
import {createObjectCache} from '#lib'
import type {Day} from '#thai'
import {bangkokDay} from '#thai'
import {applyRuleChanges, type OfficeRuleCatalogue} from './change/apply.ts'
import {type AppliedRuleChange, withTrialRuleChange} from './change/office-law.ts'
import {listRuleSubjects} from './rule-subject.ts'

const folder = fileURLToPath(new URL('../../../rules/', import.meta.url))

const shippedCatalogueCache = new WeakMap<readonly Module[], OfficeRuleCatalogue>()

/**
 * Loads and caches the built-in compliance rules from the `rules/` folder, for the record types that the modules
 * declare.
 * @throws CatalogueError naming every invalid file and property
 */
export function loadBuiltInRuleCatalogue({modules}: {modules: readonly Module[]}): OfficeRuleCatalogue {
  const read = shippedCatalogueCache.get(modules)
  if (read) return read
  const subjects = listRuleSubjects(modules).map(({subject}) => subject)
  const catalogue = {...loadCatalogue(folder, subjects), stamp: '', broken: new Map()}
  shippedCatalogueCache.set(modules, catalogue)
  return catalogue
}

export type RuleCatalogueDeps = Pick<Deps, 'modules' | 'officeLaw'>

const officeCatalogueCache = createObjectCache<object, OfficeRuleCatalogue>(1)

/** The shipped rules with the changes that the office has approved. */
export function currentRuleCatalogue(deps: RuleCatalogueDeps): OfficeRuleCatalogue {
  const {changes, today} = deps.officeLaw
  const shipped = loadBuiltInRuleCatalogue(deps)
  return changes.length === 0
    ? shipped
    : officeCatalogueCache(changes, today, () => applyRuleChanges(shipped, changes, today))
}

/**
 * Returns a rule's citation as it was on a past date. Changes made after that date are ignored, even if the change or
 * its signature is backdated.
 */
export function ruleCitationOnDate(deps: RuleCatalogueDeps, ruleId: string, day: Day): Rule['citation'] | undefined {
  const wasThere = ({kind, approvedOn, recordedAt}: AppliedRuleChange) =>
    kind === 'add' || ((approvedOn ?? '') <= day && (!recordedAt || bangkokDay(recordedAt) <= day))
  const changes = deps.officeLaw.changes.filter((change) => change.ruleId === ruleId && wasThere(change))
  const shipped = loadBuiltInRuleCatalogue(deps)
  return (changes.length === 0 ? shipped : applyRuleChanges(shipped, changes, day)).rules.get(ruleId)?.citation
}

/** Returns the current rules, each with the citation and certainty that it had on the given date. */
export function ruleCatalogueOnDate(deps: RuleCatalogueDeps, day: Day): OfficeRuleCatalogue {
  const now = currentRuleCatalogue(deps)
  if (day >= deps.officeLaw.today || deps.officeLaw.changes.length === 0) return now
  const rules = new Map(now.rules)
  for (const [id, rule] of rules) rules.set(id, {...rule, citation: ruleCitationOnDate(deps, id, day) ?? rule.citation})
  return {...now, rules}
}

/**
 * Returns `deps` with the rule catalogue needed to display which results a rule change affects. This is the catalogue
 * as it would be after the change. If the change removes its rule, the current catalogue is used, so that the rule can
 * still be looked up.
 */
export function withRulesForImpactPreview(deps: Deps, change: AppliedRuleChange): Deps {
  const trial = withTrialRuleChange(deps, change)
  return currentRuleCatalogue(trial).rules.has(change.ruleId) ? trial : deps
}

const cachedRules = createObjectCache<Catalogue, readonly Rule[]>(1000)

/** Lists the rules against which a subject's records are checked. */
export const listRulesOfSubject = (catalogue: Catalogue, {subject, borrows, leaves}: RuleSubject): readonly Rule[] =>
  cachedRules(catalogue, subject.name, () =>
    [...catalogue.rules.values()].filter(
      (rule) => (rule.subject.name === subject.name && !leaves?.includes(rule.id)) || borrows?.includes(rule.id),
    ),
  )
