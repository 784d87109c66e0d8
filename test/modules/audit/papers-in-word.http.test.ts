import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {demoPeople} from '#example/people.ts'
import {wordType} from '#services/documents'
import {routesOf} from '#web'
import {type Client, serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {exampleProvince, seeded} from '../../support/example.ts'
import {documentOf, inLibreOffice, pagesOf} from '../../support/formats/word.ts'
import {meant} from '../../support/html.ts'
import {signedIn} from '../../support/people.ts'

/**
 * All print pages, except the disclosure of an impairment and the copies of a secret item: the example has none, and
 * their elements stand on others.
 */
const kinds = [
  '/agreements/:id/print',
  '/agreements/:id/reports/:period/print',
  '/agreements/dashboard/print',
  '/appraisal/rounds/:id/honours/print',
  '/appraisal/rounds/:id/print',
  '/appraisals/:id/print',
  '/audit/annual-reports/:id/print',
  '/audit/charter/:id/print',
  '/audit/engagements/:id/distribution/print',
  '/audit/engagements/:id/follow-up/print',
  '/audit/engagements/:id/matrix/print',
  '/audit/engagements/:id/meetings/:meeting/print',
  '/audit/engagements/:id/notice/print',
  '/audit/engagements/:id/papers/:paperId/print',
  '/audit/engagements/:id/papers/:paperId/sample/print',
  '/audit/engagements/:id/papers/print',
  '/audit/engagements/:id/plan/print',
  '/audit/engagements/:id/programme/print',
  '/audit/engagements/:id/report/draft-letter',
  '/audit/engagements/:id/report/letter',
  '/audit/engagements/:id/report/print',
  '/audit/findings/:id/print',
  '/audit/findings/:id/urgent-report/print',
  '/audit/findings/report',
  '/audit/long-term-plans/:id/print',
  '/audit/plans/:id/print',
  '/audit/quality/assessments/:id/letter',
  '/audit/quality/assessments/:id/print',
  '/audit/risk/print',
  '/audit/schedule/print',
  '/committees/:id/oversight/report',
  '/committees/:id/statistics/print',
  '/compliance/years/:year/statement/print',
  '/decisions/:id/print',
  '/duties/control/assessments/:id/print',
  '/duties/control/plans/:id/print',
  '/duties/control/plans/:id/results/print',
  '/duties/control/reports/:id/print/:form',
  '/duties/development/plan/print',
  '/duties/development/plans/:id/print',
  '/duties/development/report/print',
  '/duties/ethics/years/:id/report',
  '/duties/evidence/:id',
  '/duties/privacy/activities/print',
  '/duties/privacy/breaches/:id/papers/notice',
  '/duties/privacy/breaches/:id/papers/telling',
  '/duties/privacy/requests/:id/letter',
  '/duties/years/:id/pmqa/print',
  '/duties/years/:id/print',
  '/integrity/dockets/:id/cover',
  '/integrity/dockets/:id/steps/:step/paper',
  '/integrity/gift-policies/:id/print',
  '/integrity/gifts/:id/print',
  '/integrity/items/:item/steps/:step/paper',
  '/integrity/statistics/print',
  '/meetings/:id/attendance',
  '/meetings/:id/invitation',
  '/meetings/:id/minutes/items/:item/extract',
  '/meetings/:id/minutes/print',
  '/meetings/:id/notes',
  '/meetings/:id/print',
  '/personnel/certificates/:id/print',
  '/personnel/establishment/print',
  '/personnel/leave/:id/print',
  '/personnel/officials/:id/handover/print',
  '/personnel/officials/:id/record',
  '/personnel/officials/retirements/notice',
  '/personnel/officials/retirements/print',
  '/personnel/orders/:id/print',
  '/personnel/salary-rounds/:id/letters/print',
  '/personnel/salary-rounds/:id/publication/print',
  '/personnel/salary-rounds/results/:id/print',
  '/recorded-later/print',
]

/** `reader`: the account that found it. */
type Paper = {kind: string; address: string; html: string; reader: string}
type House = {deps: Deps; nobody: Client; cookies: Map<string, string>; papers: Paper[]}

const closing: (() => unknown)[] = []
let house: House

/** The example province, and the first paper of each kind that its chief auditor or HR finds by following links. */
test.before(async () => {
  const t = {teardown: (close: () => unknown) => closing.push(close)} as unknown as ExecutionContext
  const deps = await seeded(t, exampleProvince)
  const nobody = await serve(t, deps)
  const cookies = new Map<string, string>()
  for (const {account} of demoPeople) cookies.set(account, (await signedIn(deps, nobody, account)).cookie ?? '')
  house = {deps, nobody, cookies, papers: []}
  house.papers = [...(await firstPapers()).values()].sort((a, b) => (a.kind < b.kind ? -1 : 1))
})

const as = (account: string): Client => house.nobody.as(house.cookies.get(account) ?? '')

test.after.always(async () => {
  for (const close of closing.reverse()) await close()
})

const period = '/audit/findings/report?from=1/10/2569&to=15/1/2570'
/** Who finds papers through his work, and where he starts. */
const readers = {
  'chief-auditor': ['/', period],
  'hr-officer': [
    '/personnel/certificates?state=issued',
    '/personnel/establishment',
    '/personnel/leave',
    '/personnel/officials/retirements',
    '/personnel/orders',
    '/personnel/salary-rounds',
  ],
  'hr-head': [
    '/integrity/cases',
    '/integrity/gifts',
    '/integrity/gift-policies',
    '/duties?year=2569',
    '/duties/development',
    '/agreements/dashboard',
  ],
  'privacy-officer': ['/duties/privacy'],
  secretary: ['/'],
}

const onServer = Boolean(process.env.TEST_DATABASE_SERVER)

/** A paper that no link leads to is missed after so many pages of each kind, not after all pages. */
const deepest = 12

type Step = {reader: string; address: string}

/** Records with papers that few others of their kind have, which would take thousands of pages to come to. */
async function rareRecords({db}: Deps): Promise<Step[]> {
  const [order, engagement, finding, minutes, sample, item] = await Promise.all([
    db.selectFrom('personnelOrder').select('id').where('origin', '=', 'own').executeTakeFirst(),
    db
      .selectFrom('auditMeeting')
      .innerJoin('engagement', 'engagement.id', 'engagementId')
      .select('engagementId as id')
      .where('state', '=', 'closed')
      .executeTakeFirst(),
    db.selectFrom('finding').select('id').where('seriousReportedOn', 'is not', null).executeTakeFirst(),
    db.selectFrom('minutes').select('meetingId as id').executeTakeFirst(),
    db.selectFrom('workingPaper').select(['id', 'engagementId']).where('sample', 'is not', null).executeTakeFirst(),
    db
      .selectFrom('agendaItem')
      .select('id')
      .where('sourceSubject', '=', 'DocketStep')
      .orderBy('id', 'desc')
      .executeTakeFirst(),
  ])
  return [
    {reader: 'hr-officer', address: `/personnel/orders/${order?.id}`},
    {reader: 'chief-auditor', address: `/audit/engagements/${engagement?.id}`},
    {reader: 'chief-auditor', address: `/audit/findings/${finding?.id}`},
    {reader: 'secretary', address: `/meetings/${minutes?.id}/minutes`},
    {reader: 'chief-auditor', address: `/audit/engagements/${sample?.engagementId}/papers/${sample?.id}`},
    {reader: 'secretary', address: `/integrity/items/${item?.id}`},
  ]
}

/**
 * Follows links as each reader, those to pages of a kind seldom seen first: one of each kind, and more until every kind
 * of paper was found.
 */
async function firstPapers(): Promise<Map<string, Paper>> {
  const router = await routesOf(house.deps)
  const kindOf = (address: string) => String(router.match(address.split('?')[0] ?? '', 'GET').pathAndMethod[0]?.path)
  const papers = new Map<string, Paper>()
  const known = new Set<string>()
  const counts = new Map<string, number>()
  /** The first of each kind, the second of each, and so on. */
  const ahead: Step[][] = []
  const add = (reader: string, address: string) => {
    if (known.has(reader + address) || /\.(xlsx|csv)|^\/(files|trail)/.test(address)) return
    known.add(reader + address)
    const kind = kindOf(address)
    const count = counts.get(kind) ?? 0
    counts.set(kind, count + 1)
    ahead[count] ??= []
    ahead[count].push({reader, address})
  }
  for (const {reader, address} of await rareRecords(house.deps)) add(reader, address)
  for (const [reader, begins] of Object.entries(readers)) for (const address of begins) add(reader, address)
  for (;;) {
    const count = ahead.findIndex((steps) => steps.length > 0)
    // a kind that is not known yet is looked for on the embedded database
    if (count < 0 || count > deepest || (papers.size >= kinds.length && (onServer || count > 0))) return papers
    const {reader, address: path} = ahead[count]?.shift() as Step
    const kind = kindOf(path)
    if (papers.has(kind)) continue
    const {text, status} = await as(reader).get(path)
    if (status !== 200) continue
    if (text.includes('class="sheet-page"')) papers.set(kind, {kind, address: path, html: text, reader})
    else
      for (const [, href = ''] of text.matchAll(/<a [^>]*href="(\/[^"]*)/g)) add(reader, meant(href).replace(/#.*/, ''))
  }
}

type Place = Pick<Paper, 'address' | 'reader'>

// what follows is made from the page by the same code, whichever database its records come from
const once = onceOf(test)

const asWord = (address: string) => `${address}${address.includes('?') ? '&' : '?'}as=word`
const inThai = (address: string) => `${address}${address.includes('?') ? '&' : '?'}digits=thai`

async function wordOf({address, reader}: Place): Promise<{headers: Headers; bytes: Uint8Array}> {
  const {nobody, cookies} = house
  const response = await fetch(nobody.url + asWord(address), {headers: {cookie: cookies.get(reader) ?? ''}})
  return {headers: response.headers, bytes: new Uint8Array(await response.arrayBuffer())}
}

once('every print page of the example is known to this test, and leads to its Word file and to Thai digits', (t) => {
  const {papers} = house
  t.deepEqual(
    papers.map(({kind}) => kind),
    kinds,
  )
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
  const {papers, cookies} = house
  for (const {address: path} of papers) {
    let hasWord = false
    for (const account of cookies.keys()) {
      const client = as(account)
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
  const plan = {
    address: house.papers.find(({kind}) => kind === '/audit/plans/:id/print')?.address ?? '',
    reader: 'chief-auditor',
  }
  const {headers} = await wordOf(plan)
  const disposition = headers.get('content-disposition') ?? ''
  t.regex(disposition, /^attachment; filename="paper\.docx"; filename\*=UTF-8''/)
  t.regex(
    decodeURIComponent(disposition.split("''")[1] ?? ''),
    /^ขออนุมัติแผนการตรวจสอบประจำปีงบประมาณ พ\.ศ\. 25\d\d.*\.docx$/,
  )
  const {title, document} = (await as(plan.reader).getJson(plan.address)).json()
  t.regex(title, /แผนการตรวจสอบประจำปี/)
  t.true(document.blocks.length > 0)
})

once('every run of every file is set in TH SarabunPSK, for Latin and for Thai', async (t) => {
  for (const paper of house.papers) {
    const {address} = paper
    const xml = await documentOf((await wordOf(paper)).bytes)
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
  const {papers} = house
  const thai = papers
    .filter(({kind}) => /plans\/:id|decisions|certificates/.test(kind))
    .map((paper) => ({...paper, address: inThai(paper.address)}))
  const places: Place[] = [...papers, ...thai]
  const files: Uint8Array[] = []
  for (const place of places) files.push((await wordOf(place)).bytes)
  // read first, because an idle connection may be closed while LibreOffice blocks this process
  const shown: string[] = []
  for (const {address, reader} of places) shown.push((await as(reader).get(address)).text)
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

const sheetOf = (html: string) => /<main[\s\S]*<\/main>/.exec(html)?.[0].replace(/<h1 .*?<\/h1>/, '') ?? ''
const textOf = (html: string) => meant(numbered(sheetOf(html)).replace(/<[^>]*>/g, ''))
/** A browser numbers the items of a list itself. */
const numbered = (html: string) =>
  html.replace(/<ol>[\s\S]*?<\/ol>/g, (list) => {
    let count = 0
    return list.replace(/<li>/g, () => `${++count}.`)
  })
const solid = (text: string) => text.replace(/\s+/g, '').normalize()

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
  const sheetIn = (html: string) => meant(/<main.*<\/main>/s.exec(html)?.[0] ?? '').replace(/<[^>]*>|\s/g, '')
  const others: string[] = []
  for (const {kind, address, html, reader} of house.papers) {
    const {text} = await as(reader).get(`${address}${address.includes('?') ? '&' : '?'}lang=en`)
    t.regex(text, /<html lang="en"/)
    if (sheetIn(text) !== sheetIn(html)) others.push(kind)
  }
  t.deepEqual(others, [])
})
