import test from 'ava'
import * as fc from 'fast-check'
import {z} from 'zod'
import {langs, translator} from '#core'
import {
  checkboxFlag,
  multipleChoiceSchema,
  optionalBaht,
  optionalChoice,
  optionalText,
  optionalThaiDate,
  optionalWholeNumber,
  requiredBaht,
  requiredCheckboxIdsSchema,
  requiredChoice,
  requiredText,
  thaiDate,
  wholeNumber,
  zodErrorToFieldErrors,
} from '#web/fields'

const read = (schema: z.ZodType, typed: unknown) => {
  const {success, data, error} = z.object({x: schema}).safeParse({x: typed})
  if (success) return data.x
  const [problem] = zodErrorToFieldErrors(error)
  return problem?.field === 'x' ? problem.message.key : problem
}

test('text fields are normalised, and missing and overlong text get different errors', (t) => {
  t.is(read(requiredText(10), '  สมชาย\u200b  ใจดี '), 'สมชาย ใจดี')
  for (const empty of [undefined, null, '', '   ', '\u200b']) {
    t.is(read(requiredText(10), empty), 'form.required')
    t.is(read(optionalText(10), empty), null)
  }
  t.is(read(requiredText(3), 'ยาวเกิน'), 'form.tooLong')
  t.is(read(optionalText(10), 'a\r\nb'), 'a\nb')
  t.is(read(requiredText(10), ['a']), 'form.unreadable')
})

test('date fields accept Thai numeric, abbreviated and full dates as well as ISO dates', (t) => {
  for (const typed of ['1/10/2569', '1 ต.ค. 2569', '๑ ตุลาคม ๒๕๖๙', '2026-10-01'])
    t.is(read(thaiDate(), typed), '2026-10-01')
  t.is(read(thaiDate(), ''), 'form.required')
  t.is(read(optionalThaiDate(), undefined), null)
  t.regex(String(read(thaiDate(), '31/2/2569')), /^date\./)
  t.regex(String(read(optionalThaiDate(), '1/10/69')), /^date\./)
})

test('money fields parse baht into satang', (t) => {
  t.is(read(requiredBaht(), '25,470.50'), 2547050)
  t.is(read(requiredBaht(), '๒๕๔๗๐'), 2547000)
  t.is(read(requiredBaht(), ''), 'form.required')
  t.is(read(optionalBaht(), ''), null)
  t.is(read(requiredBaht({zero: true}), '0.00'), 0)
  t.is(read(requiredBaht(), '0'), 'money.zero')
  t.regex(String(read(requiredBaht(), '2,5470')), /^money\./)
})

test('integer fields accept Thai digits and enforce their bounds', (t) => {
  t.is(read(wholeNumber(0, 100), '๔๒'), 42)
  t.is(read(wholeNumber(0, 100), 42), 42)
  t.is(read(wholeNumber(0, 9999), '1,234'), 1234)
  t.is(read(wholeNumber(1, 100), '0'), 'form.tooSmall')
  t.is(read(wholeNumber(1, 100), '101'), 'form.tooLarge')
  t.is(read(wholeNumber(1, 100), '1.5'), 'form.wholeNumber')
  t.is(read(wholeNumber(1, 100), 'สิบ'), 'form.numberUnreadable')
  t.is(read(wholeNumber(1, 100), ''), 'form.required')
  t.is(read(optionalWholeNumber(1, 100), ''), null)
})

test('choice fields accept only the offered options', (t) => {
  t.is(read(requiredChoice(['a', 'b']), 'b'), 'b')
  t.is(read(requiredChoice(['a', 'b']), 'c'), 'form.choiceUnknown')
  t.is(read(requiredChoice(['a', 'b']), undefined), 'form.choiceRequired')
  t.is(read(optionalChoice(['a', 'b']), ''), null)
  t.deepEqual(read(multipleChoiceSchema(['a', 'b']), 'a'), ['a'])
  t.deepEqual(read(multipleChoiceSchema(['a', 'b']), ['a', 'b']), ['a', 'b'])
  t.deepEqual(read(multipleChoiceSchema(['a', 'b']), undefined), [])
  t.is(read(multipleChoiceSchema(['a', 'b']), ['a', 'c']), 'form.choiceUnknown')
})

test('a checkbox is parsed as true when ticked and false when absent', (t) => {
  t.is(read(checkboxFlag(), 'yes'), true)
  t.is(read(checkboxFlag(), undefined), false)
})

test('a list of ticked values is deduplicated, must not be empty, and is limited to what a database query can take', (t) => {
  t.deepEqual(read(requiredCheckboxIdsSchema(), ['a', 'b', 'a']), ['a', 'b'])
  t.is(read(requiredCheckboxIdsSchema(), undefined), 'form.choiceRequired')
  const many = Array.from({length: 34_000}, (_, at) => String(at))
  t.is(read(requiredCheckboxIdsSchema(), many), 'form.tooMany')
})

test('all validation errors are reported together, one per field and keyed by the field’s path', (t) => {
  const schema = z.object({name: requiredText(5), born: thaiDate(), rows: z.array(z.object({pay: requiredBaht()}))})
  const {error} = schema.safeParse({name: '', rows: [{pay: '1'}, {pay: 'x'}]})
  t.deepEqual(
    zodErrorToFieldErrors(error!).map(({field}) => field),
    ['name', 'born', 'rows.1.pay'],
  )
})

test('for any input, a field returns either a value or an error that has a message in both languages', async (t) => {
  const schemas = [
    requiredText(9),
    thaiDate(),
    optionalThaiDate(),
    requiredBaht(),
    optionalBaht(),
    wholeNumber(1, 9),
    requiredChoice(['a']),
    multipleChoiceSchema(['a']),
    checkboxFlag(),
    z.string(),
    z.number(),
    z.url(),
    z.array(z.string()).min(2),
    z.enum(['a']),
    z.strictObject({}),
  ]
  const sent = fc.oneof(fc.string({unit: 'binary'}), fc.anything())
  await fc.assert(
    fc.property(fc.constantFrom(...schemas), sent, (schema, typed) => {
      const {error} = z.object({x: schema}).safeParse({x: typed})
      const problems = error ? zodErrorToFieldErrors(error) : []
      for (const {message} of problems)
        for (const lang of langs) t.true(translator(lang)(message.key, message.values).length > 0)
    }),
  )
})
