// Upgrades a rule file that an office exported or imported under an earlier release. `released-rules.ts` lists the
// conditions that those releases shipped.
import {isLegalBasisUnconfirmed, type RuleFile} from '#core/rules'
import {computeJsonFingerprint} from './fingerprint.ts'
import {supersededConditionFingerprints} from './released-rules.ts'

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
