// Applies the office's changes to the rules. A change edits the rule's file in memory, which is then parsed and
// validated like a shipped file.
import {CatalogueError, type Facts, type Rule, type RuleFile, type RuleTestCase, type RuleVersion} from '#core/rules'
import {
  type Catalogue,
  computeJsonFingerprint,
  computeRuleConditionsFingerprint,
  equivalentRuleFingerprints,
  evaluateCompiledRule,
  isBreachWithoutLegalViolation,
  listRulePeriods,
  readOneRule,
  upgradeRuleFile,
} from '#core/rules/engine'
import {invalidField, type Problem, pluckIds, Refusal} from '#lib'
import {addDays, buildDefaultHolidayCalendar, type Day} from '#thai'
import {snapshotFacts} from '../recheck-date.ts'
import {parseRuleEdit, type RuleEdit, withoutRevokedChanges} from './change.ts'
import type {AppliedRuleChange} from './office-law.ts'

export type OfficeRuleCatalogue = Catalogue & {
  /** A fingerprint that changes whenever the rules change. */
  stamp: string
  /** The approved changes that could not be applied, keyed by change ID, with the reasons. */
  broken: ReadonlyMap<string, readonly Problem[]>
}

/** Returns a fingerprint of a shipped rule's logic and citation. A change of wording does not affect it. */
export const hashBuiltInRule = (rule: Rule | undefined): string | null =>
  rule
    ? computeJsonFingerprint([
        rule.versions.map(({fingerprint, to}) => [fingerprint, to]),
        rule.citation.instrument,
        rule.citation.clause,
      ])
    : null

/** Whether the shipped rule's logic or citation has changed since the office made this change. */
export function hasBuiltInRuleChanged(shipped: Rule | undefined, change: AppliedRuleChange): boolean {
  const fingerprints = [change.shippedFingerprint, hashBuiltInRule(shipped)]
  const equivalent = equivalentRuleFingerprints[change.ruleId] ?? []
  return fingerprints[0] !== fingerprints[1] && !fingerprints.every((each) => equivalent.includes(each ?? ''))
}

/**
 * Applies the approved changes to the shipped rules. A change that no longer applies, as after an upgrade, is skipped
 * and listed in `broken`.
 */
export function applyRuleChanges(
  shipped: Catalogue,
  approved: readonly AppliedRuleChange[],
  today: Day,
): OfficeRuleCatalogue {
  const rules = new Map(shipped.rules)
  const broken = new Map<string, readonly Problem[]>()
  for (const change of withoutRevokedChanges(approved)) {
    try {
      rules.set(change.ruleId, applyOneChange(shipped, rules.get(change.ruleId), change, today))
    } catch (error) {
      broken.set(change.id, toRuleChangeProblems(error))
    }
  }
  for (const change of withoutRevokedChanges(approved)) {
    const rule = rules.get(change.ruleId)
    if (rule && !broken.has(change.id)) rules.set(rule.id, lockApprovedParameters(rule, change))
  }
  const inOrder = [...rules].sort(([one], [other]) => (one < other ? -1 : 1))
  return {...shipped, rules: new Map(inOrder), broken, stamp: computeJsonFingerprint([pluckIds(approved), today])}
}

/**
 * When an approved rule change sets a parameter's value, removes that parameter from those that the office can adjust
 * as a setting. Otherwise one person could override a value that two people approved.
 */
function lockApprovedParameters(rule: Rule, change: AppliedRuleChange): Rule {
  const edit = parseRuleEdit(change)
  if (edit.kind !== 'numbers' && edit.kind !== 'confirm') return rule
  const isFixed = (name: string, {from, parameters}: RuleVersion) =>
    edit.kind === 'numbers'
      ? from >= change.fromDay && parameters[name] === edit.numbers[name]
      : // A parameter's value counts as confirmed by law only if both this change and the rule's current citation list it. The citation omits it if the office's confirmation is not yet in force, has lapsed or was replaced.
        [edit, rule.citation].every(({numbers}) => numbers?.[name]?.includes(Number(parameters[name])))
  const versions = rule.versions.map((version): RuleVersion => {
    const fixed = version.settings.filter((name) => isFixed(name, version))
    if (fixed.length === 0) return version
    const fixedFrom = {...version.fixedFrom, ...Object.fromEntries(fixed.map((name) => [name, change.fromDay]))}
    // The built-in rule has a note saying that no legal text prescribes these parameter values. This rule change now
    // prescribes them, so the note is removed.
    return {...version, settings: version.settings.filter((name) => !fixed.includes(name)), fixedFrom, note: null}
  })
  return {...rule, versions}
}

/**
 * Converts an error from applying a rule change into validation problems. Each `field` is a form field, or a location
 * in a rule file.
 */
export function toRuleChangeProblems(error: unknown): readonly Problem[] {
  if (error instanceof Refusal) return error.problems
  if (error instanceof CatalogueError)
    return error.problems.map(({file, property, message}) => ({field: `${file} ${property}`.trim(), message}))
  return [{field: '', message: {key: 'ruleChange.problem.failed'}}]
}

function applyOneChange(shipped: Catalogue, rule: Rule | undefined, change: AppliedRuleChange, today: Day): Rule {
  const {ruleId, fromDay} = change
  const edit = parseRuleEdit(change)
  const shippedRule = shipped.rules.get(ruleId)
  if ('file' in edit) {
    const read = upgradeImportedRule(shipped, edit.file) ?? readOneRule(shipped, ruleId, edit.file, edit.cases)
    const replaced = shippedRule ?? rule
    if (replaced && !hasSameConditions(replaced.file, read.file))
      throw invalidField('', 'ruleChange.problem.otherConditions')
    if (!replaced?.summary) return read
    // Copy these properties from the rule that the imported file replaces. They describe the rule's conditions and how
    // Mukda behaves, and an import changes neither.
    const {summary, enforced, lapses} = replaced
    const breachTitle = read.breachTitle ?? replaced.breachTitle
    const inherited = Object.entries({summary, enforced, lapses, breachTitle}).filter(([, value]) => value)
    const {enforced: _enforced, lapses: _lapses, ...imported} = read.file
    return readOneRule(shipped, ruleId, {...imported, ...Object.fromEntries(inherited)}, read.cases)
  }
  if (!rule) throw invalidField('', 'ruleChange.problem.noRule')
  const hasBegun = fromDay <= today
  if (edit.kind === 'confirm') {
    // The office's confirmation that a rule matches the legal text is ignored before its start date. It is also ignored
    // if a Mukda update has changed the built-in rule since then.
    if (!hasBegun || hasBuiltInRuleChanged(shippedRule, change)) return rule
    const {instrument, clause, reviewBy, numbers} = edit
    const citation = {...rule.citation, instrument, clause, reviewBy, numbers, certainty: 'confirmed-office'}
    return withUpdatedCases(readOneRule(shipped, ruleId, {...rule.file, citation}, rule.cases))
  }
  const file =
    edit.kind === 'numbers' ? withNumbers(rule.file, edit, fromDay, hasBegun) : withEndDate(rule.file, fromDay)
  return withUpdatedCases(readOneRule(shipped, ruleId, file, rule.cases))
}

/**
 * Upgrades an imported file that holds a built-in rule as an earlier Mukda release defined it. The rule gets the
 * current conditions and the current test cases, because the file's test cases describe the old conditions. Returns
 * null if the file is not such a rule.
 */
export function upgradeImportedRule(shipped: Catalogue, file: RuleFile): Rule | null {
  const current = shipped.rules.get(file.id)
  const upgraded = current && upgradeRuleFile(current.file, file)
  return upgraded ? withUpdatedCases(readOneRule(shipped, file.id, upgraded, current.cases)) : null
}

/**
 * Whether an imported file has the same conditions as the shipped rule. Forms and deadlines use a shipped rule's
 * parameters by name, so an import may change only values and dates.
 */
function hasSameConditions(shipped: RuleFile, other: RuleFile): boolean {
  const accepted = shipped.versions.map((version) => computeRuleConditionsFingerprint(shipped.subject, version))
  return other.versions.every((version) => accepted.includes(computeRuleConditionsFingerprint(other.subject, version)))
}

function versionOn({versions}: RuleFile, day: Day) {
  const version = versions.find(({from, to}) => from <= day && (to === null || day <= to))
  if (!version) throw invalidField('fromDay', 'ruleChange.problem.noVersion', {day})
  return version
}

function withNumbers(
  file: RuleFile,
  {numbers, title, remedy}: RuleEdit & {kind: 'numbers'},
  from: Day,
  hasBegun: boolean,
): RuleFile {
  const old = versionOn(file, from)
  const divided = [
    ...(old.from < from ? [{...old, to: addDays(from, -1)}] : []),
    {...old, from, parameters: {...old.parameters, ...numbers}},
  ]
  const {citation} = file
  // When the office changes a parameter, a `confirmed` rule becomes `confirmed-office`. An unconfirmed rule stays
  // unconfirmed, because finding a number in a legal text does not prove that the law imposes the duty itself.
  const certainty = citation.certainty === 'confirmed' ? 'confirmed-office' : citation.certainty
  const found = Object.entries(citation.numbers ?? {}).map(([name, values]) => [
    name,
    values.concat(numbers[name] ?? []),
  ])
  return {
    ...file,
    ...(hasBegun && {title, remedy}),
    citation: {
      ...citation,
      ...(hasBegun && {certainty}),
      ...(citation.numbers && {numbers: Object.fromEntries(found)}),
    },
    versions: file.versions.flatMap((version) => (version === old ? divided : version)),
  }
}

function withEndDate(file: RuleFile, from: Day): RuleFile {
  const to = addDays(from, -1)
  const last = versionOn(file, to)
  return {...file, versions: file.versions.map((version) => (version === last ? {...version, to} : version))}
}

const changedOutcomeSuffix = ' (ผลเปลี่ยนตามที่สำนักงานแก้ไข)'

/**
 * Updates the expected results of a rule's test cases after its values changed. A case whose result now differs gets a
 * note in its name.
 */
function withUpdatedCases(rule: Rule): Rule {
  const periods = listRulePeriods(rule, [])
  const cases = rule.cases.map((one): RuleTestCase => {
    const snapshot = snapshotFacts(rule.subject, one.facts as Facts, one.asOf, buildDefaultHolidayCalendar())
    if (!snapshot) return one
    const found = evaluateCompiledRule(rule, periods, snapshot)
    const actual = {
      expect: found.outcome,
      dueOn: found.dueOn,
      nextOn: found.nextOn,
      missed: isBreachWithoutLegalViolation(rule, found),
    }
    const holds = Object.entries(actual).every(([name, value]) => [undefined, value].includes(Reflect.get(one, name)))
    return holds ? one : {...one, ...actual, name: one.name.replace(changedOutcomeSuffix, '') + changedOutcomeSuffix}
  })
  return {...rule, cases}
}
