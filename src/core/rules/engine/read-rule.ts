// Reads one rule file with its cases, and reports everything that is wrong with both.

import {
  listRuleComparisons,
  listVersionConditions,
  type ReportCatalogueProblem,
  type Rule,
  type RuleFile,
  type RuleVersion,
  reportSchemaIssues,
  ruleAuthorities,
  ruleSchema,
  ruleTestCasesSchema,
  type Subject,
} from '#core/rules'
import {addDays} from '#thai'
import {isObject, reportUnknownName} from './read-reference.ts'
import {buildRuleVersion, parseRuleVersionLogic, type RuleVersionLogic} from './read-version.ts'
import {validateSentenceTemplates} from './sentence-problems.ts'

export type RuleSource = {place: string; rule: unknown; cases: unknown}

/**
 * Parses and validates a rule with its test cases. `source.place` is the file's path, `<authority>/<rule>`. All
 * problems are reported, and null is returned if the rule cannot be built.
 */
export function readRule(
  source: RuleSource,
  subjects: ReadonlyMap<string, Subject>,
  report: ReportCatalogueProblem,
  reportCases: ReportCatalogueProblem,
): Rule | null {
  const file = ruleSchema.safeParse(source.rule, {reportInput: true})
  if (!file.success) reportSchemaIssues(file.error, report)
  const cases = ruleTestCasesSchema.safeParse(source.cases, {reportInput: true})
  if (source.cases === undefined) reportCases('', 'noCases')
  else if (!cases.success) reportSchemaIssues(cases.error, reportCases)
  const subject = resolveSubject(source.rule, subjects, report)
  const meanings = subject ? parseAllVersionLogic(source.rule, subject, report) : []
  if (!file.success) return null
  checkIdAndPath(file.data, source.place, report)
  checkVersions(file.data, report)
  checkSettings(file.data, report)
  if (cases.success) checkNames(cases.data, reportCases)
  if (!subject || !cases.success || meanings.some((meaning) => meaning === null)) return null
  const versions = file.data.versions.map((raw, index) => buildRuleVersion(file.data, raw, meanings[index]!))
  const rule = {...file.data, subject, versions: sortByStartDate(versions), cases: cases.data, file: file.data}
  checkSentences(rule, report)
  return rule
}

function resolveSubject(
  raw: unknown,
  subjects: ReadonlyMap<string, Subject>,
  report: ReportCatalogueProblem,
): Subject | null {
  const name = isObject(raw) ? raw.subject : undefined
  if (typeof name !== 'string') return null
  return subjects.get(name) ?? reportUnknownName(name, 'subject', 'unknownSubject', [...subjects.keys()], report)
}

function parseAllVersionLogic(
  raw: unknown,
  subject: Subject,
  report: ReportCatalogueProblem,
): (RuleVersionLogic | null)[] {
  const versions = isObject(raw) && Array.isArray(raw.versions) ? raw.versions : []
  return versions.map((version, index) =>
    isObject(version) ? parseRuleVersionLogic(version, `versions[${index}]`, subject, report) : null,
  )
}

function checkIdAndPath(rule: RuleFile, place: string, report: ReportCatalogueProblem): void {
  const [authority = ''] = rule.id.split('/')
  if (!ruleAuthorities.includes(authority as (typeof ruleAuthorities)[number]))
    report('id', 'unknownAuthority', {authority, names: ruleAuthorities.join(', ')})
  else if (!/^[a-z0-9]+(-[a-z0-9]+)*$/.test(rule.id.slice(authority.length + 1)))
    report('id', 'notKebab', {id: rule.id})
  if (rule.id !== place) report('id', 'wrongPlace', {id: rule.id, place: `${rule.id}.json`})
}

/**
 * Reports versions that overlap or end before they start. Gaps between versions are allowed, because a law may have
 * been suspended.
 */
function checkVersions(rule: RuleFile, report: ReportCatalogueProblem): void {
  rule.versions.forEach((version, index) => {
    if (version.to !== null && version.to < version.from)
      report(`versions[${index}].to`, 'endsBeforeStart', {from: version.from, to: version.to})
  })
  const indexed = rule.versions.map((version, index) => ({...version, index})).sort(byFrom)
  for (const [place, version] of indexed.entries()) {
    const before = indexed[place - 1]
    if (!before || (before.to !== null && before.to < version.from)) continue
    report(`versions[${version.index}].from`, 'overlap', {
      from: version.from,
      other: before.index,
      until: before.to ?? 'null',
      close: addDays(version.from, -1),
    })
  }
}

const byFrom = (left: {from: string}, right: {from: string}): number => (left.from < right.from ? -1 : 1)

const sortByStartDate = (versions: RuleVersion[]): RuleVersion[] => versions.toSorted(byFrom)

/**
 * Checks that settings are numeric parameters, and that every number not verified against the legal text is a setting,
 * so that the office can correct it.
 */
function checkSettings(rule: RuleFile, report: ReportCatalogueProblem): void {
  const unsure = rule.citation.certainty === 'recalled' || rule.citation.certainty === 'doubtful'
  rule.versions.forEach((version, index) => {
    for (const [place, name] of version.settings.entries())
      if (typeof version.parameters[name] !== 'number')
        report(`versions[${index}].settings[${place}]`, 'notSetting', {name})
    for (const [name, value] of Object.entries(version.parameters))
      if (unsure && typeof value === 'number' && !version.settings.includes(name))
        report(`versions[${index}].settings`, 'unsureNumber', {name, certainty: rule.citation.certainty})
  })
}

function checkNames(cases: readonly {name: string}[], report: ReportCatalogueProblem): void {
  const names = new Set<string>()
  for (const [index, {name}] of cases.entries()) {
    if (names.has(name)) report(`[${index}].name`, 'sameName', {name})
    names.add(name)
  }
}

function checkSentences(rule: Rule, report: ReportCatalogueProblem): void {
  const due = rule.versions.some((version) => version.dueOn.length > 0)
  if (due && !rule.sentences.due) report('sentences.due', 'sentenceMissing')
  const confidential = rule.versions
    .flatMap((version) => listVersionConditions(version).flatMap(listRuleComparisons))
    .map((leaf) => leaf.fact)
    .filter((name) => rule.subject.facts[name]?.confidential)
  for (const problem of validateSentenceTemplates(rule, new Set(confidential)))
    report(problem.property, problem.key, problem.values)
}
