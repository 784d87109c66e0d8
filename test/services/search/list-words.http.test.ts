import test from 'ava'
import * as fc from 'fast-check'
import {listSearchWords, maxSearchWords, textMatchesWords} from '#thai'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

/** Each case has an account, a list, and two words of one of its rows. */
const cases = [
  ['hr-head', '/personnel/officials', 'มาบุตร', 'กนก'],
  ['hr-head', '/personnel/positions', 'บุคคล', 'ทรัพยากร'],
  ['hr-head', '/personnel/orders', 'ราชการ', 'ข้า'],
  ['hr-head', '/personnel/units', 'จังหวัด', 'คลัง'],
  ['hr-head', '/agreements', 'จังหวัด', 'สำนัก'],
  ['hr-head', '/compliance/results', 'สั่ง', 'คำ'],
  ['chief-auditor', '/audit/universe', 'การ', 'โครง'],
  ['chief-auditor', '/audit/procedures', 'จ่าย', 'เบิก'],
  ['secretary', '/committees', 'จังหวัด', 'ธรรมาภิบาล'],
  ['admin', '/accounts', 'head', 'hr'],
] as const

test('the search box of a list finds its words in any order, and needs all of them', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  for (const [account, path, one, other] of cases) {
    const client = await signedInClient(deps, nobody, account)
    const links = async (q: string) => {
      const {status, text} = await client.get(`${path}?${new URLSearchParams({q})}`)
      t.is(status, 200, path)
      return text.match(/href="[^"?]*\/[\dA-Z]{26}/g) ?? []
    }
    const found = await links(`${one} ${other}`)
    t.deepEqual(await links(`${other} ${one}`), found, path)
    t.true((await links(`${one} ${other} ฮฮฮ`)).length < found.length, `${path} ${one}`)
  }
})

test('any text gives a bounded list of words, and a quoted phrase stays whole', async (t) => {
  t.deepEqual(listSearchWords(' ก “ดี เด่น” ก "" ขค"'), ['ดี เด่น', 'ขค', 'ก'])
  t.true(textMatchesWords('ข้าราชการพลเรือนดีเด่น ปี ๒๕๖๙', '2569 ดีเด่น ข้าราชการ'))
  await fc.assert(
    fc.property(fc.string({unit: fc.constantFrom(...'กขa1 "“%'), size: 'medium'}), (text) => {
      const words = listSearchWords(text)
      return words.length <= maxSearchWords && words.every((word) => word !== '' && !/["“]/.test(word))
    }),
    {seed: 1},
  )
})
