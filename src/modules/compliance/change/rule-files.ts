// Exports the office's rules as files in the shipped format, and parses another office's rule files for import.
import {ZipFile} from 'yazl'
import type {Translate} from '#core'
import {isLegalBasisUnconfirmed, type Rule, type RuleFile} from '#core/rules'
import {type Catalogue, legacyRuleParameterValues, readOneRule, runRuleCases} from '#core/rules/engine'
import {invalid, invalidField, type Problem, readWholeContent} from '#lib'
import {decodeText} from '#lib/sheets'
import type {Upload} from '#web'
import {buildFieldError} from '#web/fields'
import {toRuleChangeProblems, upgradeImportedRule} from './apply.ts'
import {allowedParameterRange, isInRange, latestNumericParameters} from './change.fields.ts'
import {parameterNameByRuleTemplate} from './patterns.ts'

export function buildRulesZip(rules: readonly Rule[]) {
  const zip = new ZipFile()
  const add = (name: string, content: unknown) =>
    zip.addBuffer(Buffer.from(`${JSON.stringify(content, null, 2)}\n`), name)
  for (const {id, file, cases} of rules) {
    add(`${id}.json`, file)
    add(`${id}.cases.json`, cases)
  }
  zip.end()
  return zip.outputStream
}

const maxKilobytes = 100

/**
 * A JSON reviver that replaces control characters with spaces, because rule titles go into Word documents, which cannot
 * hold them.
 */
const withoutControls = (_: string, value: unknown) =>
  typeof value === 'string' ? value.replace(/(?!\n)\p{Cc}/gu, ' ') : value

async function parseJsonUpload({name, content}: Upload): Promise<unknown> {
  if (content.size > maxKilobytes * 1000)
    throw invalidField('files', 'ruleChange.problem.large', {name, most: maxKilobytes})
  const text = decodeText(await readWholeContent(content))
  if (text.includes('\ufffd')) throw invalidField('files', 'ruleChange.problem.notJson', {name})
  try {
    return JSON.parse(text, withoutControls)
  } catch {
    throw invalidField('files', 'ruleChange.problem.notJson', {name})
  }
}

export const formatRuleProblem = ({field, message}: Problem, t: Translate): string =>
  [field, t(message.key, message.values)].filter(Boolean).join(': ')

/** Runs a rule's test cases, and returns each failing case with its index. */
export async function findFailingRuleTestCases(catalogue: Catalogue, rule: Rule, t: Translate) {
  const {failed} = await runRuleCases({...catalogue, rules: new Map([[rule.id, rule]])})
  // Translate an outcome such as 'met'. If the test case failed on a date instead, the text looks like 'dueOn
  // 2027-01-15'. It is recognised by its space and shown untranslated.
  const inWords = (outcome: string) => (outcome.includes(' ') ? outcome : t(`outcome.${outcome}`))
  return failed.map(({case: name, expected, actual, problems = []}) => ({
    at: rule.cases.findIndex((each) => each.name === name),
    message: {
      key: 'ruleChange.problem.case',
      values: {
        name,
        expected: inWords(expected),
        actual: actual ? inWords(actual) : problems.map((each) => formatRuleProblem(each, t)).join(' '),
      },
    },
  }))
}

function validateParameters(shipped: Catalogue, {id, file}: Rule): Problem[] {
  const versions = [...shipped.rules.values()].flatMap((rule) => rule.versions)
  const labelled = [
    ...Object.values(parameterNameByRuleTemplate),
    ...versions.flatMap(({parameters}) => Object.keys(parameters)),
  ]
  const old = latestNumericParameters(shipped.rules.get(id) ?? {versions: []})
  return file.versions.flatMap(({parameters}, at) =>
    Object.entries(parameters).flatMap(([name, value]) => {
      const place = `versions[${at}].parameters.${name}`
      if (!labelled.includes(name)) return buildFieldError(place, 'ruleChange.problem.parameter')
      if (
        legacyRuleParameterValues[id]?.[name]?.some((former) =>
          isInRange(Number(value), allowedParameterRange(name, former)),
        )
      )
        return []
      const range = old[name] === undefined ? null : allowedParameterRange(name, old[name])
      return range && !isInRange(Number(value), range)
        ? buildFieldError(place, 'ruleChange.problem.range', {min: range.min, max: range.max})
        : []
    }),
  )
}

/**
 * Marks an imported rule as unconfirmed, because no one in this office has read the source that the other office
 * confirmed.
 */
function markUnconfirmed(file: RuleFile): RuleFile {
  if (isLegalBasisUnconfirmed(file.citation.certainty)) return file
  const versions = file.versions.map((version) => ({
    ...version,
    settings: Object.keys(version.parameters).filter((name) => typeof version.parameters[name] === 'number'),
  }))
  return {...file, citation: {...file.citation, certainty: 'recalled'}, versions}
}

const maxRuleIdLength = 100

/**
 * Parses and validates an uploaded rule file and its file of test cases.
 * @throws Refusal invalid at `files`, with the location of each problem
 */
export async function parseUploadedRule(shipped: Catalogue, uploads: readonly Upload[], t: Translate): Promise<Rule> {
  const contents = await Array.fromAsync(uploads, parseJsonUpload)
  const cases = contents.find(Array.isArray)
  const file = contents.find((each) => each !== cases) as {id?: unknown} | null | undefined
  if (contents.length !== 2 || !cases || typeof file?.id !== 'string' || file.id.length > maxRuleIdLength)
    throw invalidField('files', 'ruleChange.problem.twoFiles')
  try {
    const uploaded = readOneRule(shipped, file.id, file, cases)
    const failed = (await findFailingRuleTestCases(shipped, uploaded, t)).map(({at, message}) => ({
      field: `cases[${at}]`,
      message,
    }))
    const rule = upgradeImportedRule(shipped, uploaded.file) ?? uploaded
    const problems = [...validateParameters(shipped, rule), ...failed]
    if (problems.length > 0) throw invalid(problems)
    return readOneRule(shipped, rule.id, markUnconfirmed(rule.file), rule.cases)
  } catch (error) {
    throw invalid(
      toRuleChangeProblems(error).map((problem) =>
        buildFieldError('files', 'ruleChange.problem.inFile', {what: formatRuleProblem(problem, t)}),
      ),
    )
  }
}
