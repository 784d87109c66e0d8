// Applies the office's changes to the rules. A change edits the rule's file in memory, which is then parsed and
// validated like a shipped file.
import {CatalogueError, type Facts, type Rule, type RuleCase, type RuleFile, type Version} from '#core/rules'
import {
  type Catalogue,
  conditionsFingerprint,
  equivalentEditions,
  evaluateByClosures,
  fingerprintOf,
  isMissed,
  periodsOf,
  readOneRule,
  upgradeRuleFile,
} from '#core/rules/engine'
import {idsOf, invalidField, type Problem, Refusal} from '#lib'
import {addDays, type Day, shippedCalendar} from '#thai'
import {standingOf} from '../again-on.ts'
import {type Edit, editOf, unrevoked} from './change.ts'
import type {Applied} from './office-law.ts'

export type OfficeCatalogue = Catalogue & {
  /** A fingerprint that changes whenever the rules change. */
  stamp: string
  /** The approved changes that could not be applied, keyed by change ID, with the reasons. */
  broken: ReadonlyMap<string, readonly Problem[]>
}

/** Returns a fingerprint of a shipped rule's logic and citation. A change of wording does not affect it. */
export const shippedFingerprint = (rule: Rule | undefined): string | null =>
  rule
    ? fingerprintOf([
        rule.versions.map(({fingerprint, to}) => [fingerprint, to]),
        rule.citation.instrument,
        rule.citation.clause,
      ])
    : null

/** Whether the shipped rule's logic or citation has changed since the office made this change. */
export function hasChangedSince(shipped: Rule | undefined, change: Applied): boolean {
  const fingerprints = [change.shippedFingerprint, shippedFingerprint(shipped)]
  const equivalent = equivalentEditions[change.ruleId] ?? []
  return fingerprints[0] !== fingerprints[1] && !fingerprints.every((each) => equivalent.includes(each ?? ''))
}

/**
 * Applies the approved changes to the shipped rules. A change that no longer applies, as after an upgrade, is skipped
 * and listed in `broken`.
 */
export function applyChanges(shipped: Catalogue, approved: readonly Applied[], today: Day): OfficeCatalogue {
  const rules = new Map(shipped.rules)
  const broken = new Map<string, readonly Problem[]>()
  for (const change of unrevoked(approved)) {
    try {
      rules.set(change.ruleId, applied(shipped, rules.get(change.ruleId), change, today))
    } catch (error) {
      broken.set(change.id, problemsOf(error))
    }
  }
  for (const change of unrevoked(approved)) {
    const rule = rules.get(change.ruleId)
    if (rule && !broken.has(change.id)) rules.set(rule.id, withNumbersFixed(rule, change))
  }
  const inOrder = [...rules].sort(([one], [other]) => (one < other ? -1 : 1))
  return {...shipped, rules: new Map(inOrder), broken, stamp: fingerprintOf([idsOf(approved), today])}
}

/**
 * Removes the parameters that a change fixes from the rule's settings, so that one person cannot override a value that
 * two people approved.
 */
function withNumbersFixed(rule: Rule, change: Applied): Rule {
  const edit = editOf(change)
  if (edit.kind !== 'numbers' && edit.kind !== 'confirm') return rule
  const isFixed = (name: string, {from, parameters}: Version) =>
    edit.kind === 'numbers'
      ? from >= change.fromDay && parameters[name] === edit.numbers[name]
      : // The rule's citation lacks the value if the confirmation is not yet in force, has lapsed or was replaced.
        [edit, rule.citation].every(({numbers}) => numbers?.[name]?.includes(Number(parameters[name])))
  const versions = rule.versions.map((version): Version => {
    const fixed = version.settings.filter((name) => isFixed(name, version))
    if (fixed.length === 0) return version
    const fixedFrom = {...version.fixedFrom, ...Object.fromEntries(fixed.map((name) => [name, change.fromDay]))}
    // The shipped note is dropped, because it says that no legal text gives these values.
    return {...version, settings: version.settings.filter((name) => !fixed.includes(name)), fixedFrom, note: null}
  })
  return {...rule, versions}
}

/**
 * Converts an error from applying a rule change into validation problems. Each `field` is a form field, or a location
 * in a rule file.
 */
export function problemsOf(error: unknown): readonly Problem[] {
  if (error instanceof Refusal) return error.problems
  if (error instanceof CatalogueError)
    return error.problems.map(({file, property, message}) => ({field: `${file} ${property}`.trim(), message}))
  return [{field: '', message: {key: 'ruleChange.problem.failed'}}]
}

function applied(shipped: Catalogue, rule: Rule | undefined, change: Applied, today: Day): Rule {
  const {ruleId, fromDay} = change
  const edit = editOf(change)
  const beneath = shipped.rules.get(ruleId)
  if ('file' in edit) {
    const read = upgradeImportedRule(shipped, edit.file) ?? readOneRule(shipped, ruleId, edit.file, edit.cases)
    const replaced = beneath ?? rule
    if (replaced && !hasConditionsOf(replaced.file, read.file))
      throw invalidField('', 'ruleChange.problem.otherConditions')
    if (!replaced?.summary) return read
    // These properties are inherited, because they describe the rule's conditions and Mukda's behaviour, which an
    // import does not change.
    const {summary, enforced, lapses} = replaced
    const breachTitle = read.breachTitle ?? replaced.breachTitle
    const inherited = Object.entries({summary, enforced, lapses, breachTitle}).filter(([, value]) => value)
    const {enforced: _enforced, lapses: _lapses, ...imported} = read.file
    return readOneRule(shipped, ruleId, {...imported, ...Object.fromEntries(inherited)}, read.cases)
  }
  if (!rule) throw invalidField('', 'ruleChange.problem.noRule')
  const hasBegun = fromDay <= today
  if (edit.kind === 'confirm') {
    // A confirmation does not apply before its start date, or if the shipped rule has changed since the office
    // confirmed it.
    if (!hasBegun || hasChangedSince(beneath, change)) return rule
    const {instrument, clause, reviewBy, numbers} = edit
    const citation = {...rule.citation, instrument, clause, reviewBy, numbers, certainty: 'confirmed-office'}
    return withCasesFollowing(readOneRule(shipped, ruleId, {...rule.file, citation}, rule.cases))
  }
  const file = edit.kind === 'numbers' ? withNumbers(rule.file, edit, fromDay, hasBegun) : ended(rule.file, fromDay)
  return withCasesFollowing(readOneRule(shipped, ruleId, file, rule.cases))
}

/**
 * Reads an earlier release's file of a shipped rule with the current conditions. The shipped cases replace the file's
 * cases, which describe the former conditions. Returns null for any other file.
 */
export function upgradeImportedRule(shipped: Catalogue, file: RuleFile): Rule | null {
  const current = shipped.rules.get(file.id)
  const upgraded = current && upgradeRuleFile(current.file, file)
  return upgraded ? withCasesFollowing(readOneRule(shipped, file.id, upgraded, current.cases)) : null
}

/**
 * Whether an imported file has the same conditions as the shipped rule. Forms and deadlines use a shipped rule's
 * parameters by name, so an import may change only values and dates.
 */
function hasConditionsOf(shipped: RuleFile, other: RuleFile): boolean {
  const accepted = shipped.versions.map((version) => conditionsFingerprint(shipped.subject, version))
  return other.versions.every((version) => accepted.includes(conditionsFingerprint(other.subject, version)))
}

function versionOn({versions}: RuleFile, day: Day) {
  const version = versions.find(({from, to}) => from <= day && (to === null || day <= to))
  if (!version) throw invalidField('fromDay', 'ruleChange.problem.noVersion', {day})
  return version
}

function withNumbers(
  file: RuleFile,
  {numbers, title, remedy}: Edit & {kind: 'numbers'},
  from: Day,
  hasBegun: boolean,
): RuleFile {
  const old = versionOn(file, from)
  const divided = [
    ...(old.from < from ? [{...old, to: addDays(from, -1)}] : []),
    {...old, from, parameters: {...old.parameters, ...numbers}},
  ]
  const {citation} = file
  // Finding a value in a legal text does not confirm the duty itself, so an unconfirmed rule stays unconfirmed.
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

function ended(file: RuleFile, from: Day): RuleFile {
  const to = addDays(from, -1)
  const last = versionOn(file, to)
  return {...file, versions: file.versions.map((version) => (version === last ? {...version, to} : version))}
}

const followMark = ' (ผลเปลี่ยนตามที่สำนักงานแก้ไข)'

/**
 * Updates the expected results of a rule's test cases after its values changed. A case whose result now differs gets a
 * note in its name.
 */
function withCasesFollowing(rule: Rule): Rule {
  const periods = periodsOf(rule, [])
  const cases = rule.cases.map((one): RuleCase => {
    const standing = standingOf(rule.subject, one.facts as Facts, one.asOf, shippedCalendar())
    if (!standing) return one
    const found = evaluateByClosures(rule, periods, standing)
    const actual = {expect: found.outcome, dueOn: found.dueOn, nextOn: found.nextOn, missed: isMissed(rule, found)}
    const holds = Object.entries(actual).every(([name, value]) => [undefined, value].includes(Reflect.get(one, name)))
    return holds ? one : {...one, ...actual, name: one.name.replace(followMark, '') + followMark}
  })
  return {...rule, cases}
}
