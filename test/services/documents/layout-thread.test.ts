import test from 'ava'
import {composeDocument, type DocumentSource} from '#services/documents/layout/compose.ts'
import {layOutDocument, layOutDocumentPage} from '#services/documents/layout/layout-thread.ts'
import {writeDocumentForPage} from '#services/documents/layout/output.ts'

const letter = (at: number) =>
  `<div class="garuda-room"></div><header class="letter"><p><strong>เรียน</strong> คนที่ ${at}</p></header>` +
  '<p class="letter-date">15 มกราคม พ.ศ. 2570</p><div class="sign-line"><p>ผู้ว่า</p></div><div class="page-break"></div>'

const letters = (count: number, more = ''): DocumentSource => ({
  sheet: {
    html: `<main class="sheet">${Array.from({length: count}, (_, at) => letter(at)).join('')}${more}</main>`,
    letterChanges: [{to: 'นายอำเภอ'}],
    head: {emblemId: 'E', phone: '', urgency: 'urgent'},
  },
  notes: [{text: '', href: null, forSigner: 'คำเตือน'}],
  copy: 'draft',
})

/** Returns the result of `work`, and whether the event loop could serve other requests meanwhile. */
async function watchEventLoop<Result>(work: () => Promise<Result>) {
  let hasTurned = false
  setImmediate(() => {
    hasTurned = true
  })
  return {result: await work(), hasTurned}
}

for (const [size, count, hasTurned] of [
  ['a short document is laid out at once', 2, false],
  ['a long document is laid out while other requests run', 1000, true],
] as const)
  test(`${size}, with the same result`, async (t) => {
    const composed = composeDocument(letters(count))
    t.like(composed, {
      emblemId: 'E',
      urgency: 'ด่วน',
      hasSignatureLine: true,
      letters: [{to: 'นายอำเภอ'}, {to: 'คนที่ 1'}],
    })
    t.deepEqual(await watchEventLoop(() => layOutDocument(letters(count))), {result: composed, hasTurned})
    const output = {json: composed.json, emblem: 'data:,', thaiDigits: true}
    const page = writeDocumentForPage(output)
    t.regex(page, /\(ร่าง\).*src="data:,".*๑๕ มกราคม ๒๕๗๐.*คำเตือน/)
    t.deepEqual(await watchEventLoop(() => layOutDocumentPage(output)), {result: page, hasTurned})
  })

test('a long document with a forbidden element fails like a short one, and the next document is laid out', async (t) => {
  for (const count of [2, 1000])
    await t.throwsAsync(layOutDocument(letters(count, '<script></script>')), {
      any: true,
      message: /cannot hold <script>/,
    })
  t.is((await layOutDocument(letters(1000))).letters.length, 1000)
})
