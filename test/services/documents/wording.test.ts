import test from 'ava'
import * as fc from 'fast-check'
import type {WordingTable} from '#services/documents/tables.ts'
import {markRestrictedPassage, redactPassages} from '#services/documents/withheld.ts'
import {selectApplicableWordingVersion} from '#services/documents/wording/current-wording.ts'
import {
  findRestrictedValuesInText,
  findValuesNeedingPlaceholders,
  markRestrictedAmountsInWording,
} from '#services/documents/wording/typed-facts.ts'
import {
  buildBodyFromStandardWording,
  fillWordingPlaceholders,
  validateWording,
  type Wording,
} from '#services/documents/wording/wording.ts'

const row = {kind: 'text', text: 'ตั้งแต่ 1 ตุลาคม พ.ศ. 2569'} as const
const wording: Wording = {
  kind: 'order',
  unitId: 'unit',
  shipped: 'ให้ {ชื่อ} {เหตุผล} ได้รับ {เงิน} บาท\n# บัญชี\n{บัญชี}\n{เหตุผล}\nจบ',
  required: {ชื่อ: 'นายหนึ่ง ทดสอบ', เงิน: markRestrictedPassage('pay', '32,000'), บัญชี: [row]},
  optional: {เหตุผล: ''},
}

test('a wording template is filled into paragraphs, headings and blocks, and an empty placeholder leaves no gap', (t) => {
  t.deepEqual(buildBodyFromStandardWording(wording).document, {
    opening: `ให้ นายหนึ่ง ทดสอบ ได้รับ ${markRestrictedPassage('pay', '32,000')} บาท`,
    blocks: [{kind: 'heading', text: 'บัญชี'}, row],
    closing: 'จบ',
  })
})

test('validation reports unknown, missing and misplaced placeholders and a lone brace at once', (t) => {
  t.deepEqual(validateWording('{constructor} {ชื่อ} ตาม{บัญชี} }', wording), [
    {key: 'wording.problem.unknown', values: {names: '{constructor}'}},
    {key: 'wording.problem.missing', values: {names: '{เงิน}'}},
    {key: 'wording.problem.ownLine', values: {names: '{บัญชี}'}},
    {key: 'wording.problem.bracket'},
  ])
  t.deepEqual(validateWording('{ชื่อ}{เงิน}\r\n {บัญชี}', wording), [])
})

test('every valid wording prints all required values, and braces within a value are not treated as placeholders', async (t) => {
  const name = '$& {เงิน} {{this}}'
  const tricky = {...wording, required: {...wording.required, ชื่อ: name}}
  const noise = fc.array(fc.constantFrom('ก', ' ', '\n', '# ', '{เหตุผล}', '{', '}', '{บัญชี}'), {maxLength: 3})
  let valid = 0
  await fc.assert(
    fc.property(noise, noise, (before, after) => {
      const text = `${before.join('')}{ชื่อ}{เงิน}\n{บัญชี}\n${after.join('')}`
      if (validateWording(text, tricky).length > 0) return true
      valid++
      const printed = JSON.stringify(fillWordingPlaceholders(text, tricky))
      return [name, '32,000', row.text].every((fact) => printed.includes(fact)) && !printed.includes('[object')
    }),
    {seed: 1, numRuns: 400},
  )
  t.true(valid > 50)
})

test('a writer who types a confidential amount into a document’s wording is warned only if they may read that amount', (t) => {
  const found = (mayRead: boolean) => findRestrictedValuesInText('เป็นเงิน ๓๒๐๐๐ บาท', wording, () => mayRead, {})
  t.deepEqual([found(true), found(false)], [['32,000'], []])
})

test('a case-specific surname or date is detected in a wording, and ordinary words are not', (t) => {
  const found = (text: string) => findValuesNeedingPlaceholders(text, wording, ['นายหนึ่ง ทดสอบ'], () => true)
  t.deepEqual(found('คุณทดสอบ เมื่อ ๑ ตุลาคม ๒๕๖๙'), ['1 ตุลาคม พ.ศ. 2569', 'ทดสอบ'])
  t.deepEqual(found(`เพื่อประโยชน์ของทางราชการ ${wording.shipped}`), [])
})

test('a document keeps the wording that it had when it was proposed or first issued', (t) => {
  const version = (id: string, subjectId: string | null) =>
    ({id, subjectId, wording: `${id}${wording.shipped}`, urgency: null}) as WordingTable
  const defaults = [version('6', null), version('2', null)]
  const all = defaults.toSpliced(1, 0, version('4', 'order'))
  t.is(selectApplicableWordingVersion(defaults, wording, {}).text[0], '6')
  t.is(selectApplicableWordingVersion(all, wording, {}).text[0], '4')
  t.is(selectApplicableWordingVersion(all, wording, {requestId: '3'}).text[0], '2')
  t.is(selectApplicableWordingVersion(all, wording, {requestId: '1'}).text, wording.shipped)
  t.is(selectApplicableWordingVersion(defaults, wording, {firstEditionId: '3'}).text[0], '2')
  t.like(selectApplicableWordingVersion(all, {...wording, required: {...wording.required, ใหม่: 'ก'}}, {}), {
    isOutdated: true,
  })
})

test('an amount typed into the text is redacted if it equals a confidential pay amount, in any number format', (t) => {
  const text = markRestrictedAmountsInWording('32,000 ๓๒๐๐๐.๐๐ 132,000 2570', wording)
  t.is(
    redactPassages(text, () => false),
    'ไม่แสดง ไม่แสดง 132,000 2570',
  )
  t.is(
    redactPassages(text, () => true),
    '32,000 ๓๒๐๐๐.๐๐ 132,000 2570',
  )
})
