// Backward compatibility for compliance rules: accepts input data and rule files in the formats of earlier Mukda
// releases. `released-rules.ts` lists those formats.
import {
  CatalogueError,
  type CatalogueProblem,
  createProblemReporter,
  isLegalBasisUnconfirmed,
  type Rule,
  type RuleFile,
  type Subject,
} from '#core/rules'
import type {Catalogue} from './catalogue.ts'
import {computeJsonFingerprint} from './fingerprint.ts'
import {isObject} from './read-reference.ts'
import {buildRuleVersion, parseRuleVersionLogic} from './read-version.ts'
import {type LegacyRuleFormat, legacyFormatsByRule, supersededConditionFingerprints} from './released-rules.ts'

type FileVersion = RuleFile['versions'][number]

/**
 * Returns a hash of the conditions in one version of a rule. Dates, numeric parameters and notes are left out, because
 * an office may change them.
 */
export function computeRuleConditionsFingerprint(subject: string, version: FileVersion): string {
  const {from, to, note, settings, parameters, ...conditions} = version
  const withoutNumbers = Object.entries(parameters).map(([name, value]) => [name, typeof value === 'number' || value])
  return computeJsonFingerprint([subject, conditions, Object.fromEntries(withoutNumbers)])
}

/**
 * Upgrades a rule file from an earlier release, using the record type, conditions and message templates of the current
 * built-in rule. The file keeps its dates, numbers, citation, severity, title and remedy.
 * @returns null if the file needs no upgrade, or has conditions that no Mukda release shipped
 */
export function upgradeRuleFile(shipped: RuleFile, file: RuleFile): RuleFile | null {
  const current = shipped.versions.map((version) => computeRuleConditionsFingerprint(shipped.subject, version))
  const outdated = file.versions.filter(
    (version) => !current.includes(computeRuleConditionsFingerprint(file.subject, version)),
  )
  const wasReleased = (version: FileVersion) =>
    supersededConditionFingerprints[shipped.id]?.includes(computeRuleConditionsFingerprint(file.subject, version))
  if (outdated.length === 0 || !outdated.every(wasReleased)) return null
  const {subject, summary, sentences} = shipped
  const versions = file.versions.map((version) =>
    outdated.includes(version) ? upgradeVersion(shipped, file, version) : version,
  )
  return {...file, subject, summary, sentences, versions}
}

/**
 * Replaces an outdated rule version's conditions with the ones that Mukda ships for the version's start date. Existing
 * numeric parameters keep their values. New parameters get the shipped default.
 */
function upgradeVersion(shipped: RuleFile, {citation}: RuleFile, old: FileVersion): FileVersion {
  const current = shipped.versions.findLast(({from}) => from <= old.from) ?? shipped.versions[0]!
  const numbers = Object.keys(current.parameters).filter((name) => typeof current.parameters[name] === 'number')
  const retained = numbers.filter((name) => name in old.parameters)
  const isSetting = (name: string) =>
    retained.includes(name)
      ? old.settings.includes(name)
      : current.settings.includes(name) || isLegalBasisUnconfirmed(citation.certainty)
  return {
    ...current,
    from: old.from,
    to: old.to,
    parameters: {...current.parameters, ...Object.fromEntries(retained.map((name) => [name, old.parameters[name]!]))},
    settings: numbers.filter(isSetting),
  }
}

/**
 * If `facts` is in the format of an earlier release, returns the rule with that release's conditions. Otherwise returns
 * the rule unchanged. Old input cannot be converted instead, because it lacks information. For example, it says when a
 * yearly duty was last done but not for which year, so a 'met' result would become 'due'.
 */
export function adaptRuleToInputFormat({subjects}: Catalogue, rule: Rule, facts: unknown): Rule {
  const isGiven = (name: string) => isObject(facts) && facts[name] !== undefined
  for (const former of legacyFormatsByRule[rule.id] ?? []) {
    const subject = subjects.get(former.subject)
    if (!subject || former.replacedBy.some(isGiven)) continue
    if ((former.recognisedBy ?? Object.keys(subject.facts)).some(isGiven)) return withConditions(rule, subject, former)
  }
  return rule
}

/**
 * Returns a copy of the rule with the subject and conditions of an earlier release.
 * @throws CatalogueError if the conditions name a fact or parameter that no longer exists
 */
function withConditions(rule: Rule, subject: Subject, {conditions}: LegacyRuleFormat): Rule {
  const problems: CatalogueProblem[] = []
  const versions = rule.file.versions.map(({from, to, parameters, settings}) => {
    const version = {from, to, parameters, settings, ...conditions}
    const meaning = parseRuleVersionLogic(version, 'formerFacts', subject, createProblemReporter(rule.id, problems))
    if (!meaning) throw new CatalogueError(problems)
    return buildRuleVersion({...rule.file, subject: subject.name}, version, meaning)
  })
  return {...rule, subject, versions: versions.toSorted((one, other) => (one.from < other.from ? -1 : 1))}
}
