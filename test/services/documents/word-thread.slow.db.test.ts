import test from 'ava'
import {Refusal} from '#lib'
import {parseDocumentHtml} from '#services/documents'
import {buildOfficeWordFile} from '#services/documents/word/word-thread.ts'
import {testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {readWordXml} from '../../support/formats/word.ts'

const sheet = (inside: string) => ({
  json: JSON.stringify(parseDocumentHtml(`<main class="sheet">${inside}</main>`)),
  emblem: null,
  thaiDigits: false,
})

onceOf(test)('a document that exceeds the worker’s memory is refused, and holds up no short document', async (t) => {
  t.timeout(300_000)
  const deps = await testDeps(t)
  const finished: string[] = []
  // Each number in Thai text becomes two runs.
  const huge = sheet(`<p>${'ก 1 '.repeat(1000)}</p>`.repeat(300))
  const refused = t.throwsAsync(
    buildOfficeWordFile(deps, huge, 'ก').finally(() => finished.push('huge')),
    {
      instanceOf: Refusal,
    },
  )
  t.regex(await readWordXml(await buildOfficeWordFile(deps, sheet('<p>หนังสือ</p>'), 'ก')), /หนังสือ/)
  finished.push('short')
  t.like(await refused, {kind: 'too-large', reason: {key: 'print.tooLargeForWord'}})
  t.deepEqual(finished, ['short', 'huge'])
})

onceOf(test)('an annex of 3,000 rows fits into the worker’s memory', async (t) => {
  t.timeout(300_000)
  const rows = Array.from({length: 3000}, (_, at) => `<tr><td>คนที่${at}</td>${'<td>25,000</td>'.repeat(9)}</tr>`)
  const annex = sheet(`<div class="sheet-wide"><table><tbody>${rows.join('')}</tbody></table></div>`)
  const xml = await readWordXml(await buildOfficeWordFile(await testDeps(t), annex, 'บัญชี'))
  t.is(xml.split('<w:tr>').length - 1, 3000)
})
