import test from 'ava'
import {listRuleComparisons} from '#core/rules'
import {loadCatalogue} from '#core/rules/engine'
import {type ConditionText, describeCondition} from '#modules/compliance/text.ts'
import {buildTestCatalogue, minimalOutcomeMessages} from '../../core/rules/engine/matter.ts'
import {allRuleSubjects} from '../../support/modules/compliance/subjects.ts'

test('a condition that uses `dayBefore` is described in Thai and English', (t) => {
  const requires = {
    all: [{fact: 'answeredOn', operator: 'onOrBefore', value: {fact: 'dayBefore', params: {day: 'receivedOn'}}}],
  }
  const catalogue = buildTestCatalogue(
    {requires, parameters: {}, settings: [], dueOn: undefined},
    minimalOutcomeMessages,
  )
  const rule = catalogue.rules.get('interior/answered')!
  const [leaf] = listRuleComparisons(rule.versions[0]!.requires)
  const said = (['th', 'en'] as const).map((lang) => describeCondition(leaf!, {rule, parameters: {}, lang}).text)
  t.deepEqual(said, ['วันตอบ ไม่ช้ากว่า วันก่อนวันรับเรื่อง', 'day answered is on or before the day before the day received'])
})

test('the Thai description of every shipped rule contains no untranslated identifiers', (t) => {
  const catalogue = loadCatalogue('rules', allRuleSubjects)
  const texts = (labels: ConditionText): string[] => [labels.text ?? '', ...labels.of.flatMap(texts)]
  for (const rule of catalogue.rules.values())
    for (const {applies, requires, parameters} of rule.versions)
      for (const condition of applies ? [applies, requires] : [requires])
        for (const text of texts(describeCondition(condition, {rule, parameters, lang: 'th'})))
          t.notRegex(text.replace(/\bCIA\b/, ''), /[a-z]/i, rule.id)
})
