// Requests every page once as every user of the example province. The tests in this file share the responses.
import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {demoPeople} from '#example/people.ts'
import {type Client, serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {downloadPdfPages} from '../support/formats/pdf.ts'
import {readWordXml} from '../support/formats/word.ts'
import {downloadWorkbookAsCsv} from '../support/modules/integrity/traces.ts'
import {signedInClient} from '../support/people.ts'
import {accessByRoute, isAccountAllowed, type TestAccountName} from '../support/permissions/addresses.ts'
import {disablePermissionReplay} from '../support/permissions/replay.ts'

/**
 * A confidential record: text that occurs in no other record (`words`), the record's own page, and the IDs that fill
 * its route parameters (`named`).
 */
type Secret = {what: string; words: string; page: string; named: Record<string, string>}

/** Finds one confidential record of each type in the example province. */
async function secretsIn({db}: Deps, member: Client): Promise<Secret[]> {
  const item = await db
    .selectFrom('agendaItem')
    .innerJoin('resolution', 'resolution.itemId', 'agendaItem.id')
    .select(['agendaItem.id', 'agendaItem.meetingId', 'agendaItem.committeeId', 'agendaItem.title'])
    .select('resolution.id as resolutionId')
    .where('secrecy', '<>', 'open')
    .executeTakeFirstOrThrow()
  const agenda = `/meetings/${item.meetingId}/items/${item.id}`
  const named = {'/meetings/:id': item.meetingId, '/resolutions/:id': item.resolutionId, ':item': item.id}

  const confirming = await db
    .selectFrom('agendaItem')
    .select('meetingId')
    .where('sourceId', '=', item.meetingId)
    .executeTakeFirstOrThrow()

  const note = 'บันทึกส่วนตัวของกรรมการมาลี'
  await member.post(`${agenda}/note`, {text: note, version: '0'})

  const order = await db
    .selectFrom('personnelOrder')
    .select('id')
    .where('origin', '=', 'own')
    .where('issued', '=', 1)
    .executeTakeFirstOrThrow()
  const subject = 'ลงโทษตัดเงินเดือนเรื่องปกปิด'
  await db.updateTable('personnelOrder').set({secret: 1, subject}).where('id', '=', order.id).execute()

  const finding = await db
    .selectFrom('finding')
    .select(['id', 'engagementId', 'title'])
    .where('issuedOn', 'is', null)
    .where('engagementId', 'is not', null)
    .executeTakeFirstOrThrow()
  const engagementId = finding.engagementId ?? ''

  const docket = await db
    .selectFrom('docket')
    .select(['id', 'title'])
    .where('state', '=', 'received')
    .executeTakeFirstOrThrow()
  return [
    {
      what: 'a docket',
      words: docket.title,
      page: `/integrity/dockets/${docket.id}`,
      named: {'/integrity/dockets/:id': docket.id},
    },
    {
      what: 'an item of an agenda',
      words: item.title,
      page: agenda,
      named: {...named, '/committees/:id': item.committeeId},
    },
    {what: 'its minutes', words: item.title, page: agenda, named: {'/meetings/:id': confirming.meetingId}},
    {what: 'a member’s own note', words: note, page: `${agenda}/note`, named},
    {
      what: 'an order',
      words: subject,
      page: `/personnel/orders/${order.id}`,
      named: {'/personnel/orders/:id': order.id},
    },
    {
      what: 'a finding before it is issued',
      words: finding.title,
      page: `/audit/findings/${finding.id}`,
      named: {
        '/audit/findings/:id': finding.id,
        '/audits/findings/:id': finding.id,
        '/audit/engagements/:id': engagementId,
      },
    },
  ]
}

/**
 * Lists the paths to request: all non-public GET routes without parameters, and the routes of the confidential records.
 */
function pathsFor(secrets: readonly Secret[]): string[] {
  const found = new Set<string>()
  const paths = Object.entries(accessByRoute).flatMap(([address, may]) =>
    address.startsWith('GET ') && may !== 'public' ? [address.slice(4)] : [],
  )
  for (const path of paths)
    for (const {named} of secrets) {
      const filled = Object.entries(named).reduce(
        (text, [of, id]) => text.replace(of, of.startsWith('/') ? of.replace(':id', id) : id),
        path,
      )
      if (!filled.includes(':')) found.add(filled)
    }
  return [...found]
}

/**
 * Fetches a path in every format (JSON, HTML and Word, or the download's own format) and returns the statuses and
 * texts.
 */
async function read(client: Client, path: string): Promise<{statuses: number[]; texts: string[]}> {
  const first = await (path.endsWith('.xlsx') ? downloadWorkbookAsCsv(client, path) : client.getJson(path))
  // Access is checked before the format is chosen, so a denied request need not be repeated in other formats.
  if (first.status >= 400 || /\.(xlsx|csv)$/.test(path)) return {statuses: [first.status], texts: [first.text]}
  if (path.endsWith('.pdf')) return {statuses: [first.status], texts: await downloadPdfPages(client, path)}
  const page = await client.get(path)
  const texts = [first.text, page.text]
  if (/\/[0-9A-Z]{26}/.test(path) && page.text.includes('class="sheet-page"')) {
    const word = await fetch(`${client.url}${path}?as=word`, {headers: {cookie: client.cookie ?? ''}})
    texts.push(await readWordXml(await word.bytes()))
  }
  return {statuses: [first.status, page.status], texts}
}

/** Removes all whitespace, because a PDF may break a line anywhere. */
const squeezed = (text: string) => text.replaceAll(/\s+/g, '')

type Visit = {account: TestAccountName; path: string; statuses: number[]; found: Secret[]}

async function crawl(t: ExecutionContext) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  disablePermissionReplay(deps)
  const nobody = await serve(t, deps)
  const secrets = await secretsIn(deps, await signedInClient(deps, nobody, 'member'))
  const paths = pathsFor(secrets)
  const visits: Visit[] = []
  for (const {account} of demoPeople) {
    const client = await signedInClient(deps, nobody, account)
    for (const path of paths) {
      const {statuses, texts} = await read(client, path)
      const text = squeezed(texts.join())
      visits.push({
        account: account as TestAccountName,
        path,
        statuses,
        found: secrets.filter(({words}) => text.includes(squeezed(words))),
      })
    }
  }
  return {secrets, visits}
}

let crawled: ReturnType<typeof crawl> | undefined

/**
 * Defines a test over the shared crawl results. It runs on one database only, because read permissions use the same
 * conditions on every database.
 */
const afterCrawl = (title: string, check: (t: ExecutionContext, result: Awaited<ReturnType<typeof crawl>>) => void) =>
  onceOf(test)(title, async (t) => {
    crawled ??= crawl(t)
    check(t, await crawled)
  })

/**
 * Pages that these demo accounts can open although their roles alone would not allow it. The access comes from the
 * demo's records: a committee seat, an assignment, or data that is available to print.
 */
const byRecords: [RegExp, TestAccountName[]][] = [
  [
    /^\/(committees(\/seats)?|meetings(\/attendance)?|resolutions(\/tasks)?)(\/export\.xlsx)?$/,
    ['governor', 'deputy-governor', 'member', 'unit-head'],
  ],
  [/^\/personnel\/salary-rounds$/, ['deputy-governor', 'member', 'unit-head']],
  [/^\/appraisal\/(calibration|scores)/, ['deputy-governor', 'secretary', 'unit-head']],
  [/^\/appraisal\/scores$/, ['member']],
  [/^\/agreements\/(dashboard|coverage)\//, ['governor', 'deputy-governor', 'hr-head', 'hr-officer']],
  [/^\/agreements\/dashboard\//, ['head-of-office', 'agency-clerk', 'unit-head']],
  [/^\/(integrity\/(complaints|cases|clocks|penalties)|duties\/control)(\/export\.xlsx)?$/, ['unit-contact']],
  [/^\/audit\/(quality(\/standards|\/assessments)?|engagements(\/export\.xlsx)?)$/, ['assessor']],
  [
    /^\/audit(\/(plans|charter|long-term-plans|annual-reports|risk(\/grid|\/print)?|universe(\/export\.xlsx)?))?$/,
    ['assessor'],
  ],
]

/** Forms that return 409, because the example's risk assessment is finalised. */
const shut = ['/audit/universe/duties', '/audit/universe/new', '/audit/risk/carry']

afterCrawl('each role can open exactly the pages listed for it, as HTML and as JSON', (t, {visits}) => {
  const wrong = visits.filter(({account, path, statuses}) => {
    const may = accessByRoute[`GET ${path}`]
    if (!may) return statuses.some((status) => status >= 500)
    const isAllowed =
      isAccountAllowed(may, account) ||
      byRecords.some(([pages, people]) => pages.test(path) && people.includes(account))
    // Status 303 also counts as success, because some URLs redirect each user to their own page.
    const opened = shut.includes(path) ? [409] : [200, 303]
    const expected = isAllowed ? opened : [403, 404]
    return statuses.some((status) => !expected.includes(status))
  })
  t.deepEqual(
    wrong.map(({account, path, statuses}) => `${path} as ${account}: ${statuses}`),
    [],
  )
  t.true(visits.length > 300 * demoPeople.length)
})

afterCrawl(
  'confidential text appears in no page or export for a user who cannot read it on the record’s own page',
  (t, {secrets, visits}) => {
    for (const secret of secrets) {
      const finds = visits.filter(({found}) => found.includes(secret))
      const readers = finds.filter(({path}) => path === secret.page).map(({account}) => account)
      t.true(readers.length > 0 && readers.length < demoPeople.length, `${readers.length} people read ${secret.what}`)
      const leaks = finds.filter(({account}) => !readers.includes(account))
      t.deepEqual(
        leaks.map(({account, path}) => `${account} finds ${secret.what} at ${path}`),
        [],
      )
    }
    const packs = visits.filter(({path, found}) => path.endsWith('/pack.pdf') && found.length > 0)
    t.true(new Set(packs.map(({path}) => path)).size > 1, 'the item’s pack is searched too, and that with its minutes')
  },
)
