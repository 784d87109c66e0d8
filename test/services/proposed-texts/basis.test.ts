import test from 'ava'
import * as fc from 'fast-check'
import {applyDifference, findDifference, toBasis} from '#services/proposed-texts/basis.ts'

const lines = (prefix: string) =>
  fc.shuffledSubarray(Array.from({length: 8}, (_, at) => `${prefix} ${at}`)).map((some) => some.toSorted())

test('applying a difference keeps the person’s own lines, and leaves exactly the new proposal beside them', async (t) => {
  await t.notThrowsAsync(
    fc.assert(
      fc.asyncProperty(lines('ข้อ'), lines('ข้อ'), lines('เขียนเอง'), async (former, current, own) => {
        const text = [...own.slice(0, 2), ...former, ...own.slice(2)].join('\n')
        const applied = applyDifference(text, toBasis(former.join('\n')), current.join('\n')).split('\n')
        const select = (prefix: string) => applied.filter((line) => line.startsWith(prefix)).join()
        return select('เขียนเอง') === own.join() && select('ข้อ') === current.join()
      }),
      {seed: 2570},
    ),
  )
})

test('spacing and line endings are no difference', (t) => {
  t.is(toBasis('ข้อ  1\r\nข้อ 2 '), toBasis('ข้อ 1\nข้อ 2'))
  t.like(findDifference('ข้อ 1', toBasis('ข้อ 1'), 'ข้อ 2'), {added: ['ข้อ 2'], removed: ['ข้อ 1'], rewordedCount: 0})
})
