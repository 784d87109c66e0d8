import {existsSync, readdirSync} from 'node:fs'
import test from 'ava'
import {modules} from '#app/modules.ts'
import type {Rule} from '#core/rules'
import {pluckIds} from '#lib'
import {loadBuiltInRuleCatalogue} from '#modules/compliance'
import {listRuleSubjects} from '#modules/compliance/rule-subject.ts'
import type {RuleTestCases} from './row.ts'

const rules = [...loadBuiltInRuleCatalogue({modules}).rules.values()]
const files = readdirSync(new URL('rows', import.meta.url))
const tables: RuleTestCases[] = await Promise.all(files.map(async (file) => (await import(`./rows/${file}`)).rows))
const deadlines = tables.flatMap((table) => table.deadlines)

const hasDeadline = ({versions}: Rule) => versions.some(({dueOn, nextOn}) => dueOn.length + nextOn.length > 0)
const withoutRow = (some: Rule[], rows: {rule: string}[]) =>
  pluckIds(some).filter((id) => !rows.some(({rule}) => rule === id))

test('every rule with a deadline has a test row in test/sweeps/duties/rows', (t) => {
  t.deepEqual(withoutRow(rules.filter(hasDeadline), deadlines), [])
})

test('every recurring calendar duty has a test row that covers a second period', (t) => {
  const recurring = rules.filter(({id}) => listRuleSubjects(modules).some(({duty}) => duty?.rule === id))
  t.deepEqual(
    withoutRow(
      recurring,
      deadlines.filter(({secondDueOn}) => secondDueOn),
    ),
    [],
  )
})

test('every rule without a deadline has a test case that violates it or, if Mukda enforces the rule, a test case that proves the enforcement', (t) => {
  const breachable = rules.filter((rule) => !hasDeadline(rule) && !rule.enforced)
  t.deepEqual(
    withoutRow(
      breachable,
      tables.flatMap(({breaches}) => breaches),
    ),
    [],
  )
  const proven = tables.flatMap(({enforced}) => enforced.flatMap((row) => row.rules))
  t.deepEqual([...new Set(proven)].sort(), pluckIds(rules.filter(({enforced}) => enforced)).sort())
})

test('every file in test/sweeps/duties/rows has a test file that runs it', (t) => {
  t.deepEqual(
    files.filter((file) => !existsSync(new URL(file.replace('.ts', '.slow.http.test.ts'), import.meta.url))),
    [],
  )
})

test('every rule has a separate title for its violations, and that title hard-codes none of the rule’s parameter values', (t) => {
  const isUnfit = ({breachTitle, title, versions}: Rule) => {
    if (!breachTitle || breachTitle.th === title.th || breachTitle.en === title.en) return true
    const numbers: string[] = `${breachTitle.th} ${breachTitle.en}`.match(/\d+/g) ?? []
    return versions.some(({parameters}) => Object.values(parameters).some((value) => numbers.includes(String(value))))
  }
  t.deepEqual(pluckIds(rules.filter(isUnfit)), [])
})
