// The rule files of every release, and an office's own rules over their facts, keep working. "Changing a released rule" in docs/developing/rules.md says
// what to do when one of these tests fails.

import test from 'ava'
import {modules} from '#app/modules.ts'
import {translator} from '#core'
import {type Rule, type RuleFile, ruleSchema} from '#core/rules'
import {computeRuleConditionsFingerprint, requireCatalogueRule, runRuleCases} from '#core/rules/engine'
import {readCatalogue} from '#core/rules/engine/catalogue.ts'
import {equivalentRuleFingerprints, supersededConditionFingerprints} from '#core/rules/engine/released-rules.ts'
import {loadBuiltInRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {applyRuleChanges, hashBuiltInRule, toRuleChangeProblems} from '#modules/compliance/change/apply.ts'
import {latestNumericParameters} from '#modules/compliance/change/change.fields.ts'
import type {RuleEdit} from '#modules/compliance/change/change.ts'
import {formatRuleProblem, parseUploadedRule} from '#modules/compliance/change/rule-files.ts'
import {releasedFormats} from '../support/releases/released-formats.ts'
import {listNamesUsableInRules, loadReleasedRules} from '../support/releases/released-rules.ts'
import {toUpload} from '../support/services/uploads.ts'

const shipped = loadBuiltInRuleCatalogue({modules})
const subjects = [...shipped.subjects.values()]
const translate = translator('en')
const today = '2027-01-15'
const independence = 'internal-auditors/independence-confirmed-yearly'

const distinct = <T>(items: T[], keyOf: (item: T) => unknown) => [
  ...new Map(items.map((item) => [JSON.stringify(keyOf(item)), item])).values(),
]
const releases = releasedFormats.map(loadReleasedRules)
/**
 * Every distinct edition of each compliance rule in Mukda's releases. Each is parsed with `ruleSchema`, like a rule
 * that is exported or stored in the database.
 */
const editions = distinct(
  releases.flatMap(({interim, rules}) => [...interim, ...rules]),
  ({file, cases}) => [file, cases],
).map((edition) => ({...edition, file: ruleSchema.parse(edition.file)}))
const firstEdition = (id: string) => editions.find(({file}) => file.id === id)!

const fingerprintsOf = ({subject, versions}: RuleFile) =>
  versions.map((version) => computeRuleConditionsFingerprint(subject, version))

const importFiles = (...contents: unknown[]) =>
  parseUploadedRule(
    shipped,
    contents.map((content) =>
      toUpload({field: 'files', name: 'rule.json', bytes: Buffer.from(JSON.stringify(content))}),
    ),
    translate,
  )

/** Applies approved changes to one rule, and returns the rule with the reasons why any change was left out. */
function applyEdits(ruleId: string, ...edits: RuleEdit[]) {
  const changes = edits.map((edit, index) => ({
    id: String(index),
    ruleId,
    kind: edit.kind,
    fromDay: today,
    content: JSON.stringify(edit),
    shippedFingerprint: null,
  }))
  const {rules, broken} = applyRuleChanges(shipped, changes, today)
  return {rule: rules.get(ruleId)!, problems: [...broken.values()].flat().map(({message}) => message.key)}
}

const failedCases = async (rule: Rule) => (await runRuleCases({...shipped, rules: new Map([[rule.id, rule]])})).failed

test('an office’s own rule with the conditions of any released rule still opens and passes its test cases', async (t) => {
  const failures = []
  for (const {file, cases} of distinct(
    releases.flatMap(({rules}) => rules),
    ({file, cases}) => [file, cases],
  )) {
    const id = `${file.id}-own`
    const {rule, problems} = applyEdits(id, {kind: 'import', file: {...ruleSchema.parse(file), id}, cases})
    failures.push(...(rule ? await failedCases(rule) : problems).map((failure) => `${id} ${JSON.stringify(failure)}`))
  }
  t.deepEqual(failures, [])
  t.is(releases[2]?.rules.flatMap(({cases}) => cases).length, 1257)
})

test('every record type, input field, coded value and term that released compliance rules could refer to is still declared', (t) => {
  const current = new Set(listNamesUsableInRules(subjects))
  t.deepEqual(
    releases.flatMap(({vocabulary}) => vocabulary.filter((entry) => !current.has(entry))),
    [],
  )
})

test('every released rule parameter and setting keeps the name under which offices store their values', (t) => {
  const namesIn = ({id, versions}: RuleFile) =>
    versions.flatMap(({parameters, settings}) => [
      ...Object.keys(parameters)
        .filter((name) => typeof parameters[name] === 'number')
        .map((name) => `${id} number ${name}`),
      ...settings.map((name) => `${id} setting ${name}`),
    ])
  const current = new Set([...shipped.rules.values()].flatMap(({file}) => namesIn(file)))
  t.deepEqual(
    editions.flatMap(({file}) => namesIn(file)).filter((name) => !current.has(name)),
    [],
  )
})

test('the conditions of every released rule are either unchanged or listed in `supersededConditionFingerprints`', (t) => {
  const unlisted = editions.flatMap(({file}) => {
    const accepted = [
      ...fingerprintsOf(requireCatalogueRule(shipped, file.id).file),
      ...(supersededConditionFingerprints[file.id] ?? []),
    ]
    return fingerprintsOf(file).flatMap((fingerprint) =>
      accepted.includes(fingerprint) ? [] : `${file.id} ${fingerprint}`,
    )
  })
  t.deepEqual([...new Set(unlisted)], [])
})

test('the rules folder of every release loads', (t) => {
  for (const {rules} of releases) {
    const texts = rules.flatMap(({file, cases}) => [
      {path: `${file.id}.json`, text: JSON.stringify(file)},
      {path: `${file.id}.cases.json`, text: JSON.stringify(cases)},
    ])
    t.is(readCatalogue(texts, subjects).rules.size, rules.length)
  }
})

/**
 * Two historical rule files that were never valid, each written as a commit hash and a rule id. Their messages referred
 * to input fields that were not available, so even the code at that commit rejected the files.
 */
const neverValid = ['cc9a7b07 civil-service/pay-rise-base-and-ceiling', 'cc9a7b07 civil-service/pay-rise-times-absent']

test('every released rule file can be imported', async (t) => {
  const refused = []
  for (const {commit, file, cases} of editions) {
    if (neverValid.includes(`${commit} ${file.id}`)) continue
    const problems = await importFiles(file, cases).then(
      (rule) => applyEdits(rule.id, {kind: 'import', file: rule.file, cases: rule.cases}).problems,
      (error) => toRuleChangeProblems(error).map((problem) => formatRuleProblem(problem, translate)),
    )
    if (problems.length > 0) refused.push(`${commit} ${file.id}: ${problems}`)
  }
  t.deepEqual(refused, [])
})

test('a stored import of any released rule keeps its parameters and dates, and gets the current conditions', (t) => {
  for (const {commit, file, cases} of editions) {
    const last = file.versions.at(-1)!
    const numbers = Object.fromEntries(
      Object.entries(last.parameters).flatMap(([name, value]) =>
        typeof value === 'number' ? [[name, value + 1]] : [],
      ),
    )
    const corrected = {...last, from: today, to: '2030-09-30', parameters: {...last.parameters, ...numbers}}
    const versions = [...file.versions.slice(0, -1), {...last, to: '2027-01-14'}, corrected]
    const title = {th: 'ชื่อของสำนักงาน', en: 'The office’s title'}
    const {rule, problems} = applyEdits(file.id, {kind: 'import', file: {...file, title, versions}, cases})
    const edition = `${commit} ${file.id}`
    const current = requireCatalogueRule(shipped, file.id)
    t.deepEqual(problems, [], edition)
    t.like(rule, {title, citation: file.citation}, edition)
    t.like(rule.versions.at(-1), {from: today, to: '2030-09-30'}, edition)
    t.deepEqual(latestNumericParameters(rule), {...latestNumericParameters(current), ...numbers}, edition)
    t.true(
      fingerprintsOf(rule.file).every((fingerprint) => fingerprintsOf(current.file).includes(fingerprint)),
      edition,
    )
  }
})

test('an upgraded rule import passes its test cases, accepts later corrections, and can be exported and imported again', async (t) => {
  const {file, cases} = firstEdition(independence)
  const versions = file.versions.map((version) => ({...version, parameters: {months: 6}}))
  const stored: RuleEdit = {kind: 'import', file: {...file, versions}, cases}
  t.deepEqual(await failedCases(applyEdits(independence, stored).rule), [])
  const {rule} = applyEdits(independence, stored, {
    kind: 'numbers',
    numbers: {months: 9},
    title: file.title,
    remedy: file.remedy,
  })
  const imported = await importFiles(rule.file, rule.cases)
  t.deepEqual(
    imported.versions.map(({parameters}) => parameters.months),
    [6, 9],
  )
})

test('importing an old rule file fails if its conditions were in no release or the rule fails its own test cases', async (t) => {
  const {file, cases} = firstEdition(independence)
  t.deepEqual(applyEdits(independence, {kind: 'import', file, cases}).problems, [])
  const applies = {all: [{fact: 'independenceConfirmedOn', operator: 'known', value: true}]}
  const altered = {...file, versions: file.versions.map((version) => ({...version, applies}))}
  t.deepEqual(applyEdits(independence, {kind: 'import', file: altered, cases}).problems, [
    'ruleChange.problem.otherConditions',
  ])
  await t.notThrowsAsync(importFiles(file, cases))
  await t.throwsAsync(
    importFiles(
      file,
      cases.map((ruleCase) => ({...ruleCase, expect: 'met'})),
    ),
  )
})

test('an office’s confirmation of a rule’s legal citation stays valid for an equivalent version of the rule, and lapses for any other version', (t) => {
  const content = JSON.stringify({kind: 'confirm', instrument: 'ระเบียบ', clause: 'ข้อ 1', reviewBy: '2030-09-30'})
  for (const [ruleId, [released = '']] of Object.entries(equivalentRuleFingerprints)) {
    const certaintyAfter = (fingerprint: string) => {
      const change = {
        id: '1',
        ruleId,
        kind: 'confirm',
        fromDay: today,
        content,
        shippedFingerprint: fingerprint,
      } as const
      return applyRuleChanges(shipped, [change], today).rules.get(ruleId)?.citation.certainty
    }
    t.is(certaintyAfter(released), 'confirmed-office', `${ruleId} is now ${hashBuiltInRule(shipped.rules.get(ruleId))}`)
    t.not(certaintyAfter('another edition'), 'confirmed-office')
  }
})
