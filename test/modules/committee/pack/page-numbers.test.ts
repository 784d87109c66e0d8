import test from 'ava'
import * as fc from 'fast-check'
import {comparePageLabels, reservePageLabels} from '#modules/committee/pack/page-numbers.ts'

function after(...editions: Record<string, number>[]) {
  let reserved = new Map<string, string[]>()
  for (const pages of editions) reserved = reservePageLabels(reserved, new Map(Object.entries(pages)))
  return [...reserved.values()].map((labels) => labels.join(' ')).join(' | ')
}

test('inserted pages get lettered numbers, and a page can be inserted between any two pages', (t) => {
  const first = {a: 1, z: 1}
  const second = {a: 1, b: 1, d: 1, z: 2}
  t.is(after(first, second), '1 | 1ก | 1ข | 2 2ก')
  t.is(after(first, second, {a: 2, b: 1, c: 2, d: 1, z: 1}), '1 1/1 | 1ก | 1ก/1 1ก/2 | 1ข | 2 2ก')
  t.is(after(first, second, {a: 1, e: 1, z: 1}), '1 | 1ก | 1ข | 1ค | 2 2ก')
  t.regex(after(first, {a: 45, z: 1}), /1อ 1ฮ 1กก 1กข \| 2$/)
})

test('after any additions, moves, resizes and withdrawals, page numbers stay with their sections and in order', async (t) => {
  const section = fc.tuple(fc.constantFrom(...'abcdefghij'), fc.constantFrom(1, 2, 3, 50))
  const edition = fc.uniqueArray(section, {selector: ([id]) => id, minLength: 1})
  const property = fc.property(fc.array(edition), (editions) => {
    let reserved = new Map<string, string[]>()
    for (const pages of editions) {
      const next = reservePageLabels(reserved, new Map(pages))
      for (const [id, labels] of reserved) t.is(next.get(id)?.slice(0, labels.length).join(), labels.join())
      const order = [...next.keys()].filter((id) => new Map(pages).has(id))
      for (const [at, [id, count]] of pages.entries()) {
        t.is(next.get(id)?.length, Math.max(count, reserved.get(id)?.length ?? 0))
        if (!reserved.has(id)) t.is(order[order.indexOf(id) - 1], pages[at - 1]?.[0])
      }
      const all = [...next.values()].flat()
      t.is(new Set(all).size, all.length)
      t.true(all.every((label, at) => comparePageLabels(all[at - 1], label) < 0))
      reserved = next
    }
  })
  await fc.assert(property, {numRuns: 60})
})
