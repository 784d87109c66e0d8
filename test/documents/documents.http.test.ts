// Tests over a sample of every kind of document. They share one file, so that the samples are made once.
import test from 'ava'
import {demoPeople} from '#example/people.ts'
import {wordType} from '#services/documents'
import type {Who} from '../support/addresses.ts'
import {onceOf} from '../support/database.ts'
import {documentOf, inLibreOffice, pagesOf} from '../support/formats/word.ts'
import {meant} from '../support/html.ts'
import {type Collection, collectSamples, kindsWithoutSample} from './collect.ts'
import {sampleFiles} from './files.ts'
import {downloadWord, type Sample, withParameter} from './sample.ts'
import {dottedLines, hasSignature, officialDocuments, plainText, sheetOf, unfilledPlaceholders} from './text.ts'

// A document is made from its page by the same code, whichever database its records come from.
const once = onceOf(test)

let collection: Collection
/** One sample of each print address, if possible a short one of the example, for tests that do not depend on wording. */
let papers: Sample[]

test.before(async () => {
  collection = await collectSamples()
  const pages = collection.samples.filter(({form}) => !form)
  const isExample = (sample: Sample) => Number(sample.office === collection.example)
  pages.sort((a, b) => isExample(a) - isExample(b) || b.html.length - a.html.length)
  papers = [...new Map(pages.map((sample) => [sample.pattern, sample])).values()]
})

test.after.always(() => collection?.close())

const faultsIn = (samples: readonly Sample[], find: (sheet: string) => string[]) =>
  samples.flatMap(({name, html}) => find(sheetOf(html)).map((fault) => `${name}: ${fault}`))

once('every kind of document has a sample', (t) => {
  t.deepEqual([...collection.failures, ...kindsWithoutSample(collection)], [])
})

once('a kind is reported when its only sample is left out', (t) => {
  const left = ['personnel-salary-rounds-publication', 'request-audit-charter', 'order-second', 'step-extended']
  const samples = collection.samples.filter(({name}) => !left.includes(name))
  const alreadyMissing = kindsWithoutSample(collection)
  t.deepEqual(
    kindsWithoutSample({...collection, samples}).filter((kind) => !alreadyMissing.includes(kind)),
    [
      'address /personnel/salary-rounds/:id/publication/print',
      'view salary/publication',
      'template salary-percentages',
      'request audit-charter',
      'order second',
      'step extended',
    ],
  )
})

once('no document has an unfilled placeholder, a missing value or a message key', (t) => {
  t.deepEqual(faultsIn(collection.samples, unfilledPlaceholders), [])
  const letters = collection.samples.filter(({name}) => name === 'personnel-salary-rounds-letters')
  t.deepEqual(
    letters.map(({html}) => sheetOf(html).includes('ยังไม่ได้บันทึก')),
    [false],
  )
})

/** Drafts, and papers that are printed to be completed with a pen. */
const filledInByHand = [
  /-(draft|draft-supplement|open)$/,
  /^decisions-folder$/,
  /^integrity-dockets-order-receipt$/,
  /^meetings-attendance$/,
  /^personnel-leave-one$/,
  /^personnel-officials-retirements-notice$/,
]

once('no issued document has dots to write on in its body', (t) => {
  const issued = collection.samples.filter(({name}) => !filledInByHand.some((pattern) => pattern.test(name)))
  t.deepEqual(faultsIn(issued, dottedLines), [])
})

once('every order, letter, announcement and memorandum has a signature', (t) => {
  for (const {name, html} of collection.samples)
    if (/^(order|request)-|letter$|publication$/.test(name)) t.not(officialDocuments(sheetOf(html)).length, 0, name)
  const unsigned = (sheet: string) =>
    officialDocuments(sheet)
      .filter((document) => !hasSignature(document))
      .map((document) => plainText(document).slice(0, 80))
  t.deepEqual(faultsIn(collection.samples, unsigned), [])
})

once('a sample becomes a page that needs no server, a text and a Word file, which the index lists', async (t) => {
  const files = await sampleFiles(collection.samples.filter(({name}) => name === 'order-second'))
  const links = String(files.get('index.html')).match(/(?<=href=")[^"]+/g) ?? []
  t.deepEqual([...links], ['order-second.html', 'order-second.docx', 'order-second.txt'])
  const page = String(files.get('order-second.html'))
  t.true(page.includes('data:font/woff2;base64,'))
  t.is(page.match(/<script|<link|(href|src)="\/|url\(["']?\//), null)
  t.regex(String(files.get('order-second.txt')), /^เรื่อง ให้ข้าราชการไปช่วยราชการ$/m)
  t.regex(await documentOf(files.get('order-second.docx') as Uint8Array), /ช่วยราชการ/)
})

const asWord = (address: string) => withParameter(address, 'as=word')

const wordOf = ({word, client, address}: Sample) => word?.() ?? downloadWord(client, address)

once('every print page leads to its Word file and to Thai digits', (t) => {
  for (const {address, html} of papers) {
    const links = [...html.matchAll(/<a class="btn" href="([^"]*)"/g)].map(([, href = '']) => meant(href))
    t.true(
      links.some((href) => new URL(href, 'http://here').searchParams.get('as') === 'word'),
      address,
    )
    t.true(
      links.some((href) => new URL(href, 'http://here').searchParams.get('digits') === 'thai'),
      address,
    )
  }
})

once('whoever may open a print page may have its Word file, and nobody else', async (t) => {
  const {example} = collection
  for (const {address: path} of papers.filter(({office}) => office === example)) {
    let hasWord = false
    for (const {account} of demoPeople) {
      const client = example.clientFor(account as Who)
      const page = await client.get(path)
      // making a file takes long, and is the same for all who may have it
      if (page.status === 200 && hasWord) continue
      const word = await client.get(asWord(path))
      t.is(word.status, page.status, `${account} ${path}`)
      t.is(word.headers.get('content-type') === wordType, page.status === 200, `${account} ${path}`)
      hasWord ||= page.status === 200
    }
  }
})

once('a Word file bears its title in Thai, and a program still hears the model', async (t) => {
  const plan = papers.find(({pattern}) => pattern === '/audit/plans/:id/print') as Sample
  const {headers} = await plan.client.get(asWord(plan.address))
  const disposition = headers.get('content-disposition') ?? ''
  t.regex(disposition, /^attachment; filename="paper\.docx"; filename\*=UTF-8''/)
  t.regex(
    decodeURIComponent(disposition.split("''")[1] ?? ''),
    /^ขออนุมัติแผนการตรวจสอบประจำปีงบประมาณ พ\.ศ\. 25\d\d.*\.docx$/,
  )
  const {title, document} = (await plan.client.getJson(plan.address)).json()
  t.regex(title, /แผนการตรวจสอบประจำปี/)
  t.true(document.blocks.length > 0)
})

once('every run of every file is set in TH SarabunPSK, for Latin and for Thai', async (t) => {
  for (const paper of papers) {
    const {address} = paper
    const xml = await documentOf(await wordOf(paper))
    const runs = xml.match(/<w:r>.*?<\/w:r>/gs)?.filter((run) => /<w:t[ >]/.test(run)) ?? []
    t.true(runs.length > 3, address)
    for (const run of runs) {
      const fonts = /<w:rFonts ([^>]*)\/>/.exec(run)?.[1] ?? ''
      for (const script of ['ascii', 'hAnsi', 'cs']) t.true(fonts.includes(`w:${script}="TH SarabunPSK"`), run)
      t.is(/<w:sz w:val="(\d+)"/.exec(run)?.[1], /<w:szCs w:val="(\d+)"/.exec(run)?.[1], run)
      if (/[ก-๛]/.test(run)) t.true(run.includes('<w:cs/>'), run)
    }
  }
})

inLibreOffice(test)('each opens in LibreOffice, and its text is the text of the print page', async (t) => {
  t.timeout(240_000)
  const thai = papers
    .filter(({pattern}) => /plans\/:id|decisions|certificates/.test(pattern))
    .map((paper) => ({...paper, address: withParameter(paper.address, 'digits=thai'), word: null}))
  const places: Sample[] = [...papers, ...thai]
  const files: Uint8Array[] = []
  for (const place of places) files.push(await wordOf(place))
  // read first, because an idle connection may be closed while LibreOffice blocks this process
  const shown: string[] = []
  for (const {address, client} of places) shown.push((await client.get(address)).text)
  const printed = pagesOf(files)
  for (const [at, {address: path}] of places.entries()) {
    const page = shown[at] ?? ''
    const text = page.replace(/<p class="secrecy".*?<\/p>/g, '')
    const pages = (printed[at] ?? [])
      .map((each) => each.replace(imprint, ''))
      .map((each) => (text === page ? each : each.replace(/^ลับ\S*\n/gm, '')))
    t.is(joined(pages, headsOf(text), solid(textOf(text))), solid(textOf(text)), path)
  }
})

const imprint = /^.*( [\da-f]{8}){4}\n/gm

const textOf = (html: string) => plainText(sheetOf(html))

/** A copy of personal data prints when a session was last used, and that time advances while the tests run. */
const timeOfLastUse = /(?<=ใช้งานล่าสุด).{0,20}?\d\d:\d\d/g
const solid = (text: string) => text.replace(/\s+/g, '').normalize().replace(timeOfLastUse, '')

/** The head of a table is repeated on each page. */
const headsOf = (html: string) =>
  [...html.matchAll(/<thead>[\s\S]*?<\/thead>/g)].map(([head]) => solid(meant(head.replace(/<[^>]*>/g, ''))))

/** The text of all pages without page numbers and repeated table heads. */
function joined(pages: readonly string[], heads: readonly string[], expected: string): string {
  let text = ''
  for (const [at, page] of pages.entries()) {
    const own = solid(at === 0 ? page : page.replace(/^\s*- [\d๐-๙]+ -/, ''))
    const goesOn = [own, ...heads.filter((head) => own.startsWith(head)).map((head) => own.slice(head.length))]
    text += goesOn.find((each) => expected.startsWith(text + each)) ?? own
  }
  return text
}

once('a paper is the same for a reader whose pages are in English', async (t) => {
  const sheetIn = (html: string) => solid(meant(/<main.*<\/main>/s.exec(html)?.[0] ?? '').replace(/<[^>]*>/g, ''))
  const others: string[] = []
  for (const {name, address, client} of papers) {
    // Some documents list who has read a record, so the sample's own page may be outdated by now.
    const {text: html} = await client.get(address)
    const {text} = await client.get(withParameter(address, 'lang=en'))
    t.regex(text, /<html lang="en"/)
    if (sheetIn(text) !== sheetIn(html)) others.push(name)
  }
  t.deepEqual(others, [])
})
