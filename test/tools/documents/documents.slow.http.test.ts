import test from 'ava'
import {renderWordPages, testIfLibreOfficeInstalled} from '../../support/formats/word.ts'
import {unescapeTemplateHtml} from '../../support/pages/html.ts'
import {collectSamples, type SampleCollection} from './collect.ts'
import {downloadSampleWord, selectSamplePerRoute, toComparableText} from './print-samples.ts'
import {appendQueryParameter, type DocumentSample} from './sample.ts'
import {documentToPlainText, extractDocumentHtml} from './text.ts'

let collection: SampleCollection
let papers: DocumentSample[]

test.before(async () => {
  collection = await collectSamples()
  papers = selectSamplePerRoute(collection)
})

test.after.always(() => collection?.close())

testIfLibreOfficeInstalled(test)(
  'every Word file opens in LibreOffice and has the same text as its print page',
  async (t) => {
    t.timeout(240_000)
    const thai = papers
      .filter(({pattern}) => /plans\/:id|decisions|certificates/.test(pattern))
      .map((paper) => ({...paper, address: appendQueryParameter(paper.address, 'digits=thai'), word: null}))
    const places: DocumentSample[] = [...papers, ...thai]
    const files: Uint8Array[] = []
    for (const place of places) files.push(await downloadSampleWord(place))
    // The pages are fetched first, because an idle connection may be closed while LibreOffice blocks this process.
    const shown: string[] = []
    for (const {address, client} of places) shown.push((await client.get(address)).text)
    const printed = renderWordPages(files)
    for (const [at, {address: path}] of places.entries()) {
      const page = shown[at] ?? ''
      const text = page.replace(/<p class="secrecy".*?<\/p>/g, '')
      const pages = (printed[at] ?? [])
        .map((each) => each.replace(imprint, ''))
        .map((each) => (text === page ? each : each.replace(/^ลับ\S*\n/gm, '')))
      t.is(joined(pages, headsOf(text), toComparableText(textOf(text))), toComparableText(textOf(text)), path)
    }
  },
)

const imprint = /^.*( [\da-f]{8}){4}\n/gm

const textOf = (html: string) => documentToPlainText(extractDocumentHtml(html))

/** Returns the text of each table header, which is repeated on every printed page. */
const headsOf = (html: string) =>
  [...html.matchAll(/<thead>[\s\S]*?<\/thead>/g)].map(([head]) =>
    toComparableText(unescapeTemplateHtml(head.replace(/<[^>]*>/g, ''))),
  )

/** The text of all pages without page numbers and repeated table heads. */
function joined(pages: readonly string[], heads: readonly string[], expected: string): string {
  let text = ''
  for (const [at, page] of pages.entries()) {
    const own = toComparableText(at === 0 ? page : page.replace(/^\s*- [\d๐-๙]+ -/, ''))
    const goesOn = [own, ...heads.filter((head) => own.startsWith(head)).map((head) => own.slice(head.length))]
    text += goesOn.find((each) => expected.startsWith(text + each)) ?? own
  }
  return text
}
