import test from 'ava'
import * as fc from 'fast-check'
import {truncateWithEllipsis} from '#lib'

test('a text that fits is unchanged, and a longer one ends in an ellipsis', (t) => {
  t.is(truncateWithEllipsis('มุกดาหาร', 8), 'มุกดาหาร')
  t.is(truncateWithEllipsis('มุกดาหาร', 6), 'มุกดา…')
  t.is(truncateWithEllipsis('ดี😀มาก', 4), 'ดี…')
})

test('a shortened text fits, and keeps only whole characters of the original', async (t) => {
  const texts = fc.string({unit: fc.constantFrom('ก', 'a', ' ', '😀')})
  const property = fc.property(texts, fc.integer({min: 1, max: 12}), (text, maxLength) => {
    const short = truncateWithEllipsis(text, maxLength)
    return short.length <= maxLength && short.isWellFormed() && text.startsWith(short.replace(/…$/, ''))
  })
  await t.notThrowsAsync(fc.assert(property, {seed: 1}))
})
