import test from 'ava'
import {buildNormalisedSearchText} from '#thai'

test('a search for part of a name matches regardless of spaces, letter case and Thai or Arabic digits', (t) => {
  const stored = buildNormalisedSearchText('สำนักงาน จังหวัด', 'มุกดาหาร', 'กลุ่มที่ ๒', 'ABC')
  for (const sought of ['สำนักงานจังหวัดมุก', 'จังหวัด มุกดาหาร', 'กลุ่มที่2', 'abc', 'น\u0e31กงาน', 'ส\u0e4d\u0e32น'])
    t.true(stored.includes(buildNormalisedSearchText(sought)), sought)
  t.false(stored.includes(buildNormalisedSearchText('คลัง')))
})

test('a blank query gives an empty search key', (t) => {
  t.is(buildNormalisedSearchText(' ', '\u200b'), '')
})
